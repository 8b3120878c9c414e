package io.odradek.log.partition;

import static io.odradek.log.partition.ReplicaFact.CLEANER_OFFSET_STALE;

import java.io.IOException;

/**
 * The offset up to which a log has been compacted. It is checkpointed lazily, in a file shared by all partitions. A
 * truncation below it therefore first marks it as stale, so that it is not applied to records written later. Confined
 * to its log.
 */
final class CleanerOffset {
    private final ReplicaStateFile state;
    private long cleanedTo;

    /** While the checkpoint is stale: the highest offset that it may have. */
    private long staleBelow = -1;

    CleanerOffset(ReplicaStateFile state) {
        this.state = state;
    }

    /** Initializes from the checkpointed offset, unless that is stale. */
    void open(long checkpointed, long logStart, long logEnd) {
        boolean stale = state.has(CLEANER_OFFSET_STALE);
        staleBelow = stale ? checkpointed : -1;
        cleanedTo = stale || checkpointed > logEnd ? logStart : Math.max(checkpointed, logStart);
    }

    long cleanedTo() {
        return cleanedTo;
    }

    void advanceTo(long offset) throws IOException {
        cleanedTo = Math.max(cleanedTo, offset);
        if (staleBelow >= 0 && cleanedTo >= staleBelow) {
            state.set(CLEANER_OFFSET_STALE, false);
            staleBelow = -1;
        }
    }

    /** Called before a truncation. The directory is fsynced before the next write. */
    void beforeTruncate(long offset) throws IOException {
        if (offset < cleanedTo) {
            state.set(CLEANER_OFFSET_STALE, true);
            staleBelow = Math.max(staleBelow, cleanedTo);
            cleanedTo = offset;
        }
    }
}
