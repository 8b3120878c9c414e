package io.odradek.log.segment;

/**
 * A transaction that was aborted on one partition.
 *
 * @param firstOffset the offset of its first record
 * @param lastOffset the offset of its abort marker
 * @param lastStableOffset the last stable offset at the time of the marker
 */
public record AbortedTransaction(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {}
