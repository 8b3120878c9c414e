/** Replays the fuzzing corpus, and tests known kinds of attack on Kafka-like brokers. */
@NullMarked
package io.odradek.fuzz;

import org.jspecify.annotations.NullMarked;
