package io.odradek.broker.replica;

/**
 * How compaction is.
 *
 * @param sinceLastRunNanos since it last looked for work, or took some up
 * @param maxDirtyRatio the largest dirty ratio among the partitions that were worth it at the last look
 * @param lastCleanNanos what the last compaction took
 */
public record LogCleanerStats(long sinceLastRunNanos, double maxDirtyRatio, long lastCleanNanos) {}
