package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import io.odradek.wire.api.ErrorCode;
import java.util.function.Supplier;

/**
 * Advances one replica's log start offset and deletes the segments below it: for DeleteRecords requests, for retention,
 * and on a follower to match its leader. Confined to its event loop.
 */
public final class RecordDeleter {
    private final ManagedReplica host;
    private final PartitionAccess access;
    private final ShardContext context;
    private final ShardMaintenance maintenance;
    private final PartitionFetchWatchers watches;
    private final PartitionLog log;
    private final PartitionReplica replica;
    private final PendingDeleteRecords deletions = new PendingDeleteRecords();
    private boolean retentionPending;

    RecordDeleter(
            ManagedReplica host,
            PartitionAccess access,
            ShardContext context,
            ShardMaintenance maintenance,
            PartitionFetchWatchers watches) {
        this.host = host;
        this.access = access;
        this.context = context;
        this.maintenance = maintenance;
        this.watches = watches;
        this.log = access.log();
        this.replica = access.replica();
    }

    /**
     * Makes {@code before} the first readable offset, here and on every in-sync replica.
     *
     * @param before -1 for the high watermark
     */
    public void deleteRecords(long before, int index, DeleteRecordsSink sink) {
        ErrorCode error = replica.checkLeader(-1);
        if (error != ErrorCode.NONE) {
            sink.deleted(index, error, -1);
            return;
        }
        long start = before == -1 ? replica.highWatermark() : before;
        if (start < 0 || start > replica.highWatermark()) {
            sink.deleted(index, ErrorCode.OFFSET_OUT_OF_RANGE, -1);
            return;
        }
        try {
            advanceLogStart(start);
        } catch (LogException e) {
            sink.deleted(index, ErrorCode.KAFKA_STORAGE_ERROR, -1);
            context.disk().logFailed(access, e);
            return;
        }
        deletions.add(start, index, sink);
        host.afterStateChange();
    }

    /** Like {@link #deleteRecords}, for a coordinator, which needs no result. Runs after the current task. */
    void deleteInternalRecords(long before) {
        context.loop().execute(() -> {
            if (!host.isClosed()) {
                deleteRecords(before, 0, (_, _, _) -> {});
            }
        });
    }

    /**
     * Deletes the records that {@code retention} no longer keeps. Only the leader decides this and followers copy its
     * log start offset, so that all replicas start at the same offset.
     *
     * @param retention evaluated again after waiting for the disk, because the topic config may have changed
     */
    public void enforceRetention(Supplier<Retention> retention) {
        if (!retentionPending) {
            enforceRetention(retention, new NonBlockingReader());
        }
    }

    private void enforceRetention(Supplier<Retention> retentionSupplier, NonBlockingReader reader) {
        retentionPending = false;
        Retention retention = retentionSupplier.get();
        if (host.isClosed() || !replica.isLeader() || retention.isForever()) {
            return;
        }
        try {
            long start = log.logStartOffset();
            // A cluster that has never had a share group does not pay for reading every expired segment.
            boolean thorough =
                    context.brokers().image().topic(CoordinatorTopics.SHARES).isPresent();
            advanceLogStart(reader.tryRead(() ->
                    log.retentionStartOffset(retention, replica.highWatermark(), context.wallClockMs(), thorough)));
            if (log.logStartOffset() > start) {
                ReplicaEventLogger.retentionDeleted(access, start);
            }
        } catch (PageCacheMissException miss) {
            retentionPending = true;
            context.disk().prefetchSerially(miss, () -> enforceRetention(retentionSupplier, reader));
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
    }

    void advanceLogStart(long start) throws LogException {
        if (start <= log.logStartOffset()) {
            return;
        }
        context.disk().delete(access, log.advanceLogStart(start, context.wallClockMs()));
        maintenance.checkpoints().queue(host);
        watches.invalidateReadAhead();
        if (replica.isLeader()) {
            watches.notifyOffsets();
        }
    }

    /** Whether any DeleteRecords request is waiting for followers. */
    boolean hasPending() {
        return !deletions.isEmpty();
    }

    /** Completes the DeleteRecords requests that every in-sync replica has applied. */
    void completePending() {
        if (!deletions.isEmpty() && replica.isLeader()) {
            deletions.onLowWatermark(replica.lowWatermark());
        }
    }

    void onRoleEnded() {
        deletions.onRoleEnded();
    }
}
