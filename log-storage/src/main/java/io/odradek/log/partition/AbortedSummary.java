package io.odradek.log.partition;

/**
 * A summary of the aborted transactions that end in a sealed segment, so that most reads need not open its transaction
 * index.
 *
 * @param firstOffset the first offset of the earliest one
 * @param lastStableOffset the highest last stable offset at any of their markers
 */
record AbortedSummary(long firstOffset, long lastStableOffset) {
    static final AbortedSummary NONE = new AbortedSummary(Long.MAX_VALUE, -1);
}
