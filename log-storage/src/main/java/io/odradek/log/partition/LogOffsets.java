package io.odradek.log.partition;

import io.odradek.log.io.Invariants;

/**
 * A log's start offset, flushed offset and recovery point. They depend on each other, so they change only through the
 * events named by these methods. Confined to the log.
 */
final class LogOffsets {
    private long logStart;
    private long flushed;
    private long recoveryPoint;
    private long savedRecoveryPoint;
    private long unverifiedBytes;

    /** The first offset that may be read. */
    long logStart() {
        return logStart;
    }

    /** Everything below it is durable. */
    long flushed() {
        return flushed;
    }

    /** Where recovery may start after a crash. */
    long recoveryPoint() {
        return recoveryPoint;
    }

    /**
     * The highest recovery point that may have been checkpointed for this log, even if a truncation has since
     * invalidated it.
     */
    long savedRecoveryPoint() {
        return savedRecoveryPoint;
    }

    /** See {@link PartitionLog#unverifiedBytes}. */
    long unverifiedBytes() {
        return unverifiedBytes;
    }

    void appended(int bytes) {
        unverifiedBytes += bytes;
    }

    /** Recovery would read at least this much. */
    void unverified(long bytes) {
        unverifiedBytes = Math.max(unverifiedBytes, bytes);
    }

    /** A recovery mark covers this many more bytes. */
    void verified(long bytes) {
        unverifiedBytes = Math.max(0, unverifiedBytes - bytes);
    }

    /** Recovery has found or made everything below {@code end} durable. */
    void recovered(long end, long nextRecoveryPoint) {
        Invariants.check(
                nextRecoveryPoint <= end,
                "the recovery point is above the durable end of the log",
                nextRecoveryPoint,
                end);
        flushed = end;
        recoveryPoint = nextRecoveryPoint;
    }

    /** Recovery has finished. */
    void opened(long start, long pointSavedBefore) {
        logStart = start;
        savedRecoveryPoint = Math.max(pointSavedBefore, recoveryPoint);
    }

    void flushedTo(long offset) {
        flushed = Math.max(flushed, offset);
    }

    /** A checkpoint has completed; {@code offset} is the new recovery point and will be persisted. */
    void checkpointed(long offset) {
        recoveryPoint = Math.max(recoveryPoint, offset);
        savedRecoveryPoint = Math.max(savedRecoveryPoint, offset);
    }

    /** Records below {@code offset} are deleted. */
    void startedAt(long offset) {
        logStart = offset;
    }

    void truncatedTo(long end) {
        flushed = Math.min(flushed, end);
        recoveryPoint = Math.min(recoveryPoint, end);
        logStart = Math.min(logStart, end);
    }

    /** The log was emptied and continues at {@code offset}. */
    void restartedAt(long offset) {
        truncatedTo(offset);
        logStart = offset;
    }
}
