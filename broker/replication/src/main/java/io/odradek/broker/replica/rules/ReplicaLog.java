package io.odradek.broker.replica.rules;

/** The offsets and leader epochs of a log, which is all that the replication rules need. */
public interface ReplicaLog {
    long logStartOffset();

    long logEndOffset();

    /** Everything below it is fsynced. */
    long flushedOffset();

    /** Everything below it is in the page cache, if not on the disk. */
    default long writtenOffset() {
        return logEndOffset();
    }

    /** The leader epoch of the last record; -1 if there is none. */
    int latestEpoch();

    /**
     * The end of the largest epoch that is not above {@code epoch}. If there is none: epoch -1, and the start of the
     * first epoch (the log end offset for an empty log).
     */
    EpochEnd endOffsetForEpoch(int epoch);
}
