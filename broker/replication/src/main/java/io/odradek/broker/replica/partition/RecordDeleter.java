package io.odradek.broker.replica.partition;

import io.odradek.broker.remote.LogStartKeeper;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.replica.request.DeleteRecordsSink;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.schedule.IdleReplicaSweeper;
import io.odradek.broker.replica.schedule.ManagedReplica;
import io.odradek.broker.replica.wait.OffsetWaiters;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import io.odradek.log.partition.SegmentDeletion;
import io.odradek.wire.api.ErrorCode;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Advances one replica's log start offset and deletes the segments below it: for DeleteRecords requests, for retention,
 * and on a follower to match its leader. For a tiered partition that is the local start offset, and the leader's
 * {@link LogStartKeeper} decides. Confined to its event loop.
 */
public final class RecordDeleter implements IdleReplicaSweeper.Part {
    private static final Cause LEADER_LOG_START =
            CauseCode.LEADER_LOG_START.because("the leader deleted these records");
    private static final Cause MISSED =
            CauseCode.LEADER_LOG_START.because("these records were deleted while this replica was out of sync");
    private static final Cause SNAPSHOT = CauseCode.COORDINATOR_SNAPSHOT.because("a snapshot replaces these records");

    private final ManagedReplica host;
    private final PartitionAccess access;
    private final ShardContext context;
    private final ShardMaintenance maintenance;
    private final PartitionFetchWatchers watches;
    private final PartitionLog log;
    private final PartitionReplica replica;
    private final PendingDeleteRecords deletions = new PendingDeleteRecords();
    private final Runnable onProgress;
    private boolean retentionPending;
    /** The local start offset that a deletion has made durable in this role. */
    private long storedStart;
    /** The deletions that are not stored yet, and the local start offset that a crash would bring back meanwhile. */
    private int unstored;

    private long startAfterCrash;

    /** Counts the roles: between two of them, a truncation may have cancelled a deletion. */
    private int role;

    /** Where a tiered partition's local log is to start in this leader epoch, once that is safe, and why. */
    private long wantedLocalStart;

    private Cause wantedCause = LEADER_LOG_START;

    /** @param onProgress reports a follower's new start offset to its leader */
    RecordDeleter(
            ManagedReplica host,
            PartitionAccess access,
            ShardContext context,
            ShardMaintenance maintenance,
            PartitionFetchWatchers watches,
            Runnable onProgress) {
        this.onProgress = onProgress;
        this.host = host;
        this.access = access;
        this.context = context;
        this.maintenance = maintenance;
        this.watches = watches;
        this.log = access.log();
        this.replica = access.replica();
    }

    /**
     * Makes {@code before} the first readable offset, here, on every in-sync or eligible replica, and in the metadata, from
     * which any other replica learns it before it serves records.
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
            @Nullable PartitionTier tier = access.tier();
            if (tier != null) {
                keeper(tier).deleteBefore(start, sink.cause());
            } else if (start > log.logStartOffset()) {
                advanceLogStart(start, sink.cause());
            } else if (log.logStartOffset() > storedStart) {
                deleteBefore(start);
            }
        } catch (LogException e) {
            sink.deleted(index, ErrorCode.KAFKA_STORAGE_ERROR, -1);
            context.disk().logFailed(access, e);
            return;
        }
        if (access.tier() == null) {
            replica.recordStart(start, context.now());
        }
        deletions.add(start, index, sink);
        host.afterStateChange();
    }

    /** Deletes a coordinator's obsolete records, which do no harm if they return. Runs after the current task. */
    void deleteInternalRecords(long before) {
        context.loop().execute(() -> {
            if (!host.isClosed() && replica.isLeader() && before <= replica.highWatermark()) {
                advanceLogStartOrFail(before, SNAPSHOT);
                host.afterStateChange();
            }
        });
    }

    /** For a new leader, before it serves anything. Once a tiered partition has a head, that hides its deleted records. */
    void applyMissedDeletions() {
        @Nullable PartitionTier tier = access.tier();
        if (tier == null || tier.head() == null) {
            advanceLogStartOrFail(replica.undeletedStart(), MISSED);
        }
    }

    private void advanceLogStartOrFail(long start, Cause cause) {
        try {
            advanceLogStart(start, cause);
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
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
        @Nullable PartitionTier tier = access.tier();
        if (tier != null) {
            keeper(tier).enforceRetention();
            return;
        }
        Retention retention = retentionSupplier.get();
        if (host.isClosed() || !replica.isLeader() || retention.isForever()) {
            return;
        }
        try {
            boolean thorough =
                    CoordinatorTopics.hasHadShareGroups(context.brokers().image());
            long start = reader.tryRead(() ->
                    log.retentionStartOffset(retention, replica.highWatermark(), context.wallClockMs(), thorough));
            long before = log.logStartOffset();
            if (start > before) {
                int segments = deleteBefore(start);
                context.eventLogger().logStartAdvanced(access, before, segments, causeOf(retention));
            }
        } catch (PageCacheMissException miss) {
            retentionPending = true;
            context.disk().prefetchSerially(miss, () -> enforceRetention(retentionSupplier, reader));
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
    }

    /** Call after the deletion: the size limit deletes a segment only if the rest of the log still reaches it. */
    private Cause causeOf(Retention retention) throws LogException {
        boolean bySize =
                retention.maxAgeMs() < 0 || (retention.maxBytes() >= 0 && log.sizeInBytes() >= retention.maxBytes());
        return bySize
                ? CauseCode.RETENTION_SIZE.because("retention.bytes was exceeded")
                : CauseCode.RETENTION_TIME.because("retention.ms was exceeded");
    }

    /** Copies the leader's log start offset. */
    void followLeader(long start) throws LogException {
        if (access.tier() == null) {
            advanceLogStart(start, LEADER_LOG_START);
        } else {
            advanceLocalStart(start, LEADER_LOG_START);
        }
    }

    private static LogStartKeeper keeper(PartitionTier tier) {
        return Objects.requireNonNull(tier.part(LogStartKeeper.class));
    }

    /** Raises a tiered partition's local start offset as far as is safe, and the rest of the way when that becomes safe. */
    public void advanceLocalStart(long start, Cause cause) {
        if (start > wantedLocalStart) {
            wantedLocalStart = start;
            wantedCause = cause;
        }
        resumeLocalDeletion();
        completePending();
    }

    /**
     * Continues {@link #advanceLocalStart}, after a flush or a change of the head or the store's verification. Records
     * that are still part of the log are deleted only if this replica's own metadata shows them as uploaded, this broker
     * has found them in the store, and they are flushed, so that their producers survive a power loss.
     */
    public void resumeLocalDeletion() {
        @Nullable PartitionTier tier = access.tier();
        long before = log.logStartOffset();
        if (tier == null || wantedLocalStart <= before || host.isClosed()) {
            return;
        }
        long limit = tier.services().isStoreVerified() ? tier.localDeletionLimit() : tier.logStartOffset();
        long start = Math.min(Math.min(wantedLocalStart, limit), Math.min(replica.highWatermark(), log.logEndOffset()));
        if (start > Math.max(log.flushedOffset(), tier.logStartOffset())) {
            start = tier.logStartOffset();
            context.iteration().queueFlush(host);
        }
        start = tier.audit().deletableBelow(start);
        if (start <= before) {
            return;
        }
        try {
            int segments = deleteBefore(start);
            if (segments > 0) {
                context.eventLogger().logStartAdvanced(access, before, segments, wantedCause);
            }
            onProgress.run();
        } catch (LogException e) {
            context.disk().logFailed(access, e);
        }
    }

    /** A client's request is always reported, and routine advances only if they delete a segment. */
    private void advanceLogStart(long start, Cause cause) throws LogException {
        long before = log.logStartOffset();
        if (start > before) {
            int segments = deleteBefore(start);
            if (segments > 0 || cause.is(CauseCode.DELETE_RECORDS)) {
                context.eventLogger().logStartAdvanced(access, before, segments, cause);
            }
        }
    }

    /** Returns the number of deleted segments. */
    private int deleteBefore(long start) throws LogException {
        startAfterCrash = durableStart();
        SegmentDeletion deletion = log.advanceLogStart(start, context.wallClockMs());
        unstored++;
        long reached = log.logStartOffset();
        int inRole = role;
        context.disk().delete(host, access, deletion, stored -> {
            if (stored && !host.isClosed()) {
                unstored--;
                startAfterCrash = reached;
                onProgress.run();
            }
            if (inRole == role && !host.isClosed()) {
                onDeleted(reached, stored);
            }
        });
        maintenance.checkpoints().queue(host);
        if (log.needsFlush() && Math.max(log.recoveryPoint(), reached) >= log.logEndOffset()) {
            // No checkpoint will flush an idle log, and until it is flushed it cannot close its files.
            // An emptied log has its epoch only in memory.
            context.iteration().queueFlush(host);
        }
        watches.wakeConsumers();
        if (replica.isLeader()) {
            watches.notifyOffsets();
        }
        return deletion.segmentCount();
    }

    /** The local start offset without the deletions that a crash would undo. */
    long durableStart() {
        return unstored == 0 ? log.logStartOffset() : Math.min(startAfterCrash, log.logStartOffset());
    }

    private void onDeleted(long start, boolean stored) {
        if (stored) {
            storedStart = Math.max(storedStart, start);
        } else {
            deletions.failAll(ErrorCode.KAFKA_STORAGE_ERROR);
        }
        if (hasPending()) {
            host.afterStateChange();
        }
    }

    /** Whether any DeleteRecords request is waiting for followers. */
    boolean hasPending() {
        return !deletions.isEmpty();
    }

    /** Completes the DeleteRecords requests that are durable here and in the metadata, and that every in-sync or eligible replica has applied. */
    void completePending() {
        if (!deletions.isEmpty() && replica.isLeader()) {
            // The start of a tiered partition is in the metadata.
            long durable = access.tier() == null ? storedStart : access.logStartOffset();
            deletions.complete(
                    Math.min(durable, replica.lowWatermark()),
                    access.tier() == null ? replica.recordedStart() : durable);
        }
    }

    void onRoleEnded() {
        wantedLocalStart = 0;
        storedStart = 0;
        role++;
        deletions.failAll(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    /** Whether no deletion is waiting for followers or for the disk. */
    @Override
    public boolean isIdle() {
        return !retentionPending && unstored == 0 && deletions.isEmpty();
    }

    /**
     * The DeleteRecords requests that wait until every possible leader of one partition has advanced its log start offset
     * (KIP-107). Confined to its event loop.
     */
    static final class PendingDeleteRecords {
        private record Waiter(DeleteRecordsSink sink, int index) {}

        private final OffsetWaiters<Waiter> waiting = new OffsetWaiters<>();

        /** Completes the request when the low watermark reaches {@code offset}. */
        void add(long offset, int index, DeleteRecordsSink sink) {
            waiting.add(offset, new Waiter(sink, index));
        }

        boolean isEmpty() {
            return waiting.isEmpty();
        }

        /** @param recordedStart the log start offset that the metadata has */
        void complete(long lowWatermark, long recordedStart) {
            waiting.release(
                    Math.min(lowWatermark, recordedStart),
                    waiter -> waiter.sink.deleted(waiter.index, ErrorCode.NONE, lowWatermark));
        }

        void failAll(ErrorCode error) {
            waiting.releaseAll(waiter -> waiter.sink.deleted(waiter.index, error, -1));
        }
    }
}
