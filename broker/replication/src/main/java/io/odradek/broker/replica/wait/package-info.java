/**
 * Requests that wait until a partition reaches an offset, for which Apache Kafka uses its purgatory. The partition
 * holds them and completes them as it advances; they are never scanned.
 */
@NullMarked
package io.odradek.broker.replica.wait;

import org.jspecify.annotations.NullMarked;
