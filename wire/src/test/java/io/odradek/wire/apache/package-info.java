/**
 * Compares every message with Apache Kafka's own classes. The oracle is loaded twice, in separate class loaders: from
 * the current kafka-clients, and from the last release that had the old versions.
 */
@NullMarked
package io.odradek.wire.apache;

import org.jspecify.annotations.NullMarked;
