package io.odradek.log.segment;

/**
 * What a segment remembers of its indexes while their files are closed. It is enough to continue them without a read.
 *
 * @param abortedEntries {@link #NOT_LOADED} if the transaction index was never opened
 * @param lastTimestamp of the time index's last entry, or -1
 * @param lastTimestampOffset of the time index's last entry, or -1
 */
record IndexSizes(
        int offsetEntries, int timeEntries, int abortedEntries, long lastTimestamp, long lastTimestampOffset) {
    static final int NOT_LOADED = -1;

    /** Those of a new segment. */
    static final IndexSizes EMPTY = new IndexSizes(0, 0, 0, -1, -1);
}
