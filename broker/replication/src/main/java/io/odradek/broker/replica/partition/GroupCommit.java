package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.schedule.ManagedReplica;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalOverlap;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import org.jspecify.annotations.Nullable;

/**
 * Group commit for one log: one fsync runs at a time, and everything appended meanwhile shares the next. On a slow
 * device, small flushes through the journal overlap instead ({@link JournalOverlap}). Confined to its event loop.
 *
 * <p>The fsync runs on an I/O thread, at the cost of two thread wake-ups, because on the event loop a slow disk would
 * stall all its other requests.
 */
final class GroupCommit {
    private final ManagedReplica host;
    private final PartitionAccess partition;
    private final PartitionLog log;
    private final ShardMaintenance maintenance;
    private final ShardIoScheduler disk;
    private final Runnable onFlushed;

    /** The flush that began last, while any is in flight. */
    private @Nullable FlushTask newest;

    /** The journal that the last flush used, if any. */
    private @Nullable Journal journal;

    private boolean flushAgain;
    private boolean checkpointDue;
    private @Nullable Runnable whenIdle;

    /**
     * @param onFlushed called after each completed fsync
     */
    GroupCommit(
            ManagedReplica host,
            PartitionAccess partition,
            ShardMaintenance maintenance,
            ShardIoScheduler disk,
            Runnable onFlushed) {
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
        if (mustWait()) {
            flushAgain = true;
            return;
        }
        flushAgain = false;
        maintenance.files().touch(host);
        try {
            FlushTask task = disk.isolate(checkpointDue ? log::beginCheckpoint : log::beginFlush);
            checkpointDue = false;
            newest = task;
            journal = task.journal();
            disk.flush(task, this::onFlushDone);
        } catch (LogException e) {
            onFlushFailed(e);
        }
    }

    private boolean mustWait() {
        if (checkpointDue || journal == null || !journal.overlap().isEnabled()) {
            return log.isFlushing();
        }
        return (newest != null && !newest.mayBeOverlapped()) || disk.deferFlush(journal, host);
    }

    /** The flush has completed or failed. */
    private void onFlushDone(FlushTask task) {
        if (!checkpointDue) {
            maintenance.checkpoints().flushed(host);
        }
        long recoveryPoint = log.recoveryPoint();
        try {
            complete(task);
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

    private void complete(FlushTask task) throws LogException {
        try {
            var _ = disk.isolate(() -> {
                log.completeFlush(task);
                return task;
            });
        } finally {
            if (!log.isFlushing()) {
                newest = null;
            }
        }
    }

    /**
     * Retries a transient failure, because nothing else would trigger another flush for those who wait for this one.
     */
    private void onFlushFailed(LogException e) {
        maintenance.checkpoints().flushed(host);
        disk.logFailed(partition, e);
        if (e.isTransient()) {
            disk.retryLater(host::flush);
        }
    }

    /** Runs the callback of {@link #whenIdle} after the last flush, and returns whether there is one. */
    private boolean runIdleCallback() {
        Runnable next = whenIdle;
        if (next != null && !log.isFlushing()) {
            whenIdle = null;
            next.run();
        }
        return next != null;
    }

    /** Advances the recovery point with the next flush. */
    void checkpoint() {
        if (log.recoveryPoint() < log.logEndOffset()) {
            checkpointDue = true;
            flush();
        }
    }

    /** Runs {@code callback} once no flush is in flight; no flush may be started after it. */
    void whenIdle(Runnable callback) {
        if (log.isFlushing()) {
            whenIdle = callback;
        } else {
            callback.run();
        }
    }
}
