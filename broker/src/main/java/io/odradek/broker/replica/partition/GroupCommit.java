package io.odradek.broker.replica.partition;

import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import org.jspecify.annotations.Nullable;

/**
 * The flushes of one log: one at a time, and what is appended meanwhile goes with the next.
 * Confined to its shard.
 */
final class GroupCommit {
    private final ManagedReplica host;
    private final PartitionAccess partition;
    private final PartitionLog log;
    private final ShardMaintenance maintenance;
    private final ShardIoScheduler disk;
    private final Runnable onFlushed;
    private boolean flushAgain;
    private boolean checkpointDue;
    private @Nullable Runnable whenIdle;

    /**
     * @param onFlushed told each time that more is on the disk
     */
    GroupCommit(ManagedReplica host, PartitionAccess partition, ShardMaintenance maintenance, ShardIoScheduler disk, Runnable onFlushed) {
        this.host = host;
        this.partition = partition;
        this.log = partition.log();
        this.maintenance = maintenance;
        this.disk = disk;
        this.onFlushed = onFlushed;
    }

    void flush() {
        if (host.isClosed() || !(log.needsFlush() || checkpointDue)) {
            return;
        }
        if (log.isFlushing()) {
            flushAgain = true;
            return;
        }
        flushAgain = false;
        maintenance.files().touch(host);
        try {
            FlushTask task = checkpointDue ? log.beginCheckpoint() : log.beginFlush();
            checkpointDue = false;
            disk.flush(task, this::onFlushDone);
        } catch (LogException e) {
            onFlushFailed(e);
        }
    }

    /** The disk has done, or refused, what it was given. */
    private void onFlushDone(FlushTask task) {
        maintenance.checkpoints().flushed(host);
        long recoveryPoint = log.recoveryPoint();
        try {
            log.completeFlush(task);
        } catch (LogException e) {
            onFlushFailed(e);
            runIdleCallback();
            return;
        }
        if (runIdleCallback()) {
            return;
        }
        maintenance.files().flushed();
        if (log.recoveryPoint() != recoveryPoint) {
            maintenance.checkpoints().queue(host);
        }
        onFlushed.run();
        if (flushAgain) {
            flush();
        }
    }

    /** Whoever waits for this flush has nobody else to ask for another. */
    private void onFlushFailed(LogException e) {
        disk.logFailed(partition, e);
        if (e.isTransient()) {
            disk.retryLater(host::flush);
        }
    }

    /** True when all that was left to do was to wait for it. */
    private boolean runIdleCallback() {
        Runnable next = whenIdle;
        whenIdle = null;
        if (next != null) {
            next.run();
        }
        return next != null;
    }

    /** Moves the recovery point with the next flush. */
    void checkpoint() {
        if (log.recoveryPoint() < log.logEndOffset()) {
            checkpointDue = true;
            flush();
        }
    }

    /** Runs {@code callback} once no flush is under way; there must be none after it. */
    void whenIdle(Runnable callback) {
        if (log.isFlushing()) {
            whenIdle = callback;
        } else {
            callback.run();
        }
    }
}
