package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.store.LogCheckpoint;

/**
 * A replica as the housekeeping of its shard knows it: the end of a turn, time, checkpoints, open
 * files. Confined to the shard.
 */
abstract class ManagedReplica {
    /** For {@link EndOfIterationQueue}: whether it is on the list of those that have news. */
    boolean notificationQueued;

    /** For {@link ReplicaTicker}. */
    boolean ticking;

    /** For {@link CheckpointScheduler}. */
    boolean checkpointQueued;

    /** For {@link OpenLogCache}. */
    boolean filesOpen;

    /** For {@link OpenLogCache}: whether they were used since its last turn. */
    boolean filesUsed;

    /** Brings what was appended to the disk, and answers who waits for that. */
    abstract void flush();

    /** Tells fetch sessions what there is to read. */
    abstract void notifyWatchers();

    /** Time has passed. */
    abstract void tick();

    /** Whether its rules wait for time to pass. */
    abstract boolean needsTicks();

    /** Whether it is used no more. */
    abstract boolean isClosed();

    /** Something of it has changed that is written down, and perhaps made it worth compacting. */
    abstract void changed();

    /** What is to be written down of it now. */
    abstract LogCheckpoint takeCheckpoint();

    /** Moves the recovery point with the next flush; false when there is none. */
    abstract boolean checkpoint();

    /** Closes its files, which come back when needed; false when they are needed now. */
    abstract boolean releaseFiles();
}
