/**
 * Performance test commands: {@code kafka-producer-perf-test}, {@code kafka-consumer-perf-test},
 * {@code kafka-share-consumer-perf-test} and {@code kafka-e2e-latency}. They keep sums and histograms instead of
 * samples, so memory does not limit the length of a run. Each begins at its class that ends in Command.
 */
@NullMarked
package io.odradek.tools.perf;

import org.jspecify.annotations.NullMarked;
