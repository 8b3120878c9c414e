/**
 * A Kafka client for a mirror's source, which may be Apache Kafka 2.1 or later, or Odradek. It runs on a broker's event loop
 * and transport, so that it is simulated too. {@code SourceClient} is the entry point.
 */
@NullMarked
package io.odradek.broker.mirror.source;

import org.jspecify.annotations.NullMarked;
