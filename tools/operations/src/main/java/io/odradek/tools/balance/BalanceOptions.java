package io.odradek.tools.balance;

import io.odradek.tools.cli.TopicPattern;

/**
 * The operator's settings for a balancing run.
 *
 * @param topics the topics that may move; all topics count towards broker load
 * @param concurrency the number of partitions that a broker receives, or sends, concurrently
 */
record BalanceOptions(
        double tolerancePercent, long bytesPerSecond, int maxMoves, int concurrency, TopicPattern topics) {
    static final String TOLERANCE = "10";
    static final String THROTTLE = "10MiB";
    static final int CONCURRENCY = 5;
}
