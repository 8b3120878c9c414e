package io.odradek.tools.balance;

import io.odradek.tools.cli.TopicPattern;

/**
 * What the operator asks for.
 *
 * @param topics those that may move; all count
 * @param concurrency how many partitions a broker receives, or sends, at once
 */
record BalanceOptions(double tolerancePercent, long bytesPerSecond, int maxMoves, int concurrency, TopicPattern topics) {
    static final String TOLERANCE = "10";
    static final String THROTTLE = "10MiB";
    static final int CONCURRENCY = 5;
}
