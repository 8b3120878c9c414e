package io.odradek.broker.replica.schedule;

import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.log.io.Invariants;

/**
 * The view of a replica that its own parts and its event loop's maintenance use: end-of-iteration work, timers,
 * checkpoints and open files. Confined to that event loop.
 */
public abstract class ManagedReplica {
    /** The queues of its event loop that hold a replica at most once. */
    public enum Queue {
        NOTIFICATION(1),
        TICKS(2),
        CHECKPOINT(4);

        private final byte bit;

        Queue(int bit) {
            this.bit = (byte) bit;
        }
    }

    /** The state of its files, which the {@link OpenLogCache} keeps. */
    enum Files {
        CLOSED,
        OPEN,
        /** Open, and used since the cache's last sweep. */
        USED
    }

    Files files = Files.CLOSED;

    /** A bit for each {@link Queue}. It saves a lookup at each append. */
    private byte queues;

    private boolean usedSinceIdleCheck;
    private boolean inSync;
    private boolean knownCurrent;

    /** Returns false if it is in that queue already. */
    public final boolean enter(Queue queue) {
        int before = queues;
        queues = (byte) (queues | queue.bit);
        return queues != before;
    }

    public final void leave(Queue queue) {
        Invariants.check(isIn(queue), "a replica leaves only a queue that it is in");
        queues = (byte) (queues & ~queue.bit);
    }

    public final boolean isIn(Queue queue) {
        return (queues & queue.bit) != 0;
    }

    /** Takes what the metadata says; returns whether the replica has left the ISR. */
    protected final boolean updateInSync(boolean inIsr) {
        boolean left = inSync && !inIsr;
        inSync = inIsr;
        return left;
    }

    public final boolean isInSync() {
        return inSync;
    }

    /** Whether the log may be an outdated copy. It cannot once it was empty or in sync when its leader responded, which is when to call this. */
    public final boolean mayBeOutdated(boolean isEmpty) {
        knownCurrent |= inSync || isEmpty;
        return !knownCurrent;
    }

    protected final boolean hasOpenFiles() {
        return files != Files.CLOSED;
    }

    final void markUsed() {
        files = Files.USED;
        usedSinceIdleCheck = true;
    }

    /** See {@link IdleReplicaSweeper.Deactivatable#takeUsed}. */
    public final boolean takeUsed() {
        boolean wasUsed = usedSinceIdleCheck;
        usedSinceIdleCheck = false;
        return wasUsed;
    }

    /**
     * Runs after every change of the replica state: completes acknowledgements, sends ISR proposals, and schedules
     * notifications and checkpoints.
     */
    public abstract void afterStateChange();

    /** If acknowledgements wait for an fsync, everything appended in one event-loop iteration is flushed at its end. */
    public abstract void scheduleFlush();

    /** Fsyncs the appended records and completes the requests that wait for that. */
    public abstract void flush();

    /** Notifies fetch sessions of new data. */
    public abstract void notifyWatchers();

    /** Runs the time-based replication rules. */
    public abstract void tick();

    /** Whether any of its rules depends on time passing. */
    public abstract boolean needsTicks();

    /** Whether the replica is offline. */
    public abstract boolean isClosed();

    /** Its checkpointed state has changed, which may also make it eligible for compaction. */
    public abstract void changed();

    /** Its current checkpoint values. */
    public abstract LogCheckpoint takeCheckpoint();

    /** Advances the recovery point with the next flush; returns false if no flush is in flight. */
    public abstract boolean checkpoint();

    /** Whether its files can be closed only after a flush. */
    public abstract boolean needsFlush();

    /** Closes its files, which are reopened on demand; returns false if they are in use. */
    public abstract boolean releaseFiles();
}
