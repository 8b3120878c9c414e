package io.odradek.broker.replica;

/**
 * Statistics of log compaction.
 *
 * @param sinceLastRunNanos the time since the cleaner last looked for work or started a compaction
 * @param maxDirtyRatio the largest dirty ratio among the candidates of the last scan
 * @param lastCleanNanos the duration of the last compaction
 */
public record LogCleanerStats(long sinceLastRunNanos, double maxDirtyRatio, long lastCleanNanos) {}
