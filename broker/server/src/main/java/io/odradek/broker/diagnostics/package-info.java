/**
 * The reports in which a broker gives {@code kafka-explain.sh} and the web console the facts that no Kafka API returns.
 * Each is an API of its own, declared in {@code own-apis.json}. Nothing is computed until a report is requested.
 * {@link StatusReporter} is the simplest.
 */
@NullMarked
package io.odradek.broker.diagnostics;

import org.jspecify.annotations.NullMarked;
