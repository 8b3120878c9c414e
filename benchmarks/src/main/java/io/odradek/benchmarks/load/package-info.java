/**
 * Load generators: Apache Kafka's performance tools and our own programs. They run in separate JVMs, so that their CPU
 * time is not attributed to the nodes.
 */
@NullMarked
package io.odradek.benchmarks.load;

import org.jspecify.annotations.NullMarked;
