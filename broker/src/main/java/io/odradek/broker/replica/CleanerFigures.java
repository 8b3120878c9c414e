package io.odradek.broker.replica;

/**
 * How compaction is.
 *
 * @param sinceChoiceNanos since it last looked for work, or took some up
 * @param dirtiest the largest dirty ratio among the partitions that were worth it at the last look
 * @param lastNanos what the last compaction took
 */
public record CleanerFigures(long sinceChoiceNanos, double dirtiest, long lastNanos) {}
