/**
 * End-to-end benchmarks. {@link io.odradek.benchmarks.CompareWithKafka} runs Odradek and Apache Kafka on one machine in
 * interleaved rounds, with the same harness and load, and measures them from outside, through their ports and /proc.
 * {@link io.odradek.benchmarks.Scale} and {@link io.odradek.benchmarks.MetadataBenchmark} measure the cost of
 * partitions, connections and brokers; the latter runs in-process.
 */
@NullMarked
package io.odradek.benchmarks;

import org.jspecify.annotations.NullMarked;
