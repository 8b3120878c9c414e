/**
 * The node's HTTP servers: {@code /metrics} for Prometheus, {@code /health}, and the web console's port. They start
 * after the Kafka listeners, so they never delay Kafka clients.
 */
@NullMarked
package io.odradek.broker.http;

import org.jspecify.annotations.NullMarked;
