package io.odradek.log.partition;

/**
 * What is remembered of the aborted transactions that end in a sealed segment, so that most readers need not open it.
 *
 * @param firstOffset where the earliest of them began
 * @param lastStableOffset the highest at any of their markers
 */
record AbortedSummary(long firstOffset, long lastStableOffset) {
    static final AbortedSummary NONE = new AbortedSummary(Long.MAX_VALUE, -1);
}
