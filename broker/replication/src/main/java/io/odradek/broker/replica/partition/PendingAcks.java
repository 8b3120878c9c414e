package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.request.ShardAppendRequest;
import io.odradek.broker.replica.request.ShardAppendRequest.PendingAck;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.schedule.FlushSchedule;
import io.odradek.broker.replica.schedule.IdleReplicaSweeper;
import io.odradek.broker.replica.wait.OffsetWaiters;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The produce requests whose records are in a partition's log and that wait for an fsync or for the high watermark,
 * like Apache's DelayedProduce purgatory. Confined to its event loop.
 */
final class PendingAcks implements IdleReplicaSweeper.Part {
    /** How long a former leader tries to learn the outcome of its last appends. Their producers wait meanwhile. */
    private static final long HANDOVER_NANOS = 300_000_000;

    private final Shard loop;
    private final PartitionAccess partition;
    private final PartitionReplica replica;
    private final PartitionLog log;
    private final Durability durability;
    private final FlushSchedule flushes;
    private final OffsetWaiters<PendingAck> awaitingCommit = new OffsetWaiters<>();
    private final OffsetWaiters<Unflushed> awaitingFsync = new OffsetWaiters<>();

    private final OffsetWaiters<Unflushed> awaitingFsyncThenCommit = new OffsetWaiters<>();
    private Shard.Timer handover = () -> {};

    /** It waits for its write or its fsync, and with {@code acks=all} then for the high watermark. */
    private record Unflushed(long end, PendingAck pendingAck) {}

    PendingAcks(Shard loop, PartitionAccess partition, Durability durability, FlushSchedule flushes) {
        this.loop = loop;
        this.flushes = flushes;
        this.partition = partition;
        this.replica = partition.replica();
        this.log = partition.log();
        this.durability = durability;
    }

    /** Acknowledges the records at these offsets now or later, as {@code acks} requires. */
    void await(ShardAppendRequest batch, int index, long first, long last, long appendTimeMs) {
        PartitionAppendResult result = new PartitionAppendResult(
                ErrorCode.NONE,
                null,
                first,
                appendTimeMs,
                partition.logStartOffset(),
                replica.leader(),
                replica.leaderEpoch());
        if (batch.acks() == -1 && batch.hasShortTimeout() && replica.isr().size() > 1) {
            batch.markAwaitsFollowers();
        }
        if (batch.acks() != 0 && durability == Durability.PAGE_CACHE && last >= flushes.acknowledgeable()) {
            PendingAck pendingAck = new PendingAck(batch, index, result);
            if (batch.acks() == 1) {
                awaitingFsync.add(last + 1, new Unflushed(last + 1, pendingAck));
            } else {
                awaitingFsyncThenCommit.add(last + 1, new Unflushed(last + 1, pendingAck));
            }
        } else if (batch.acks() == -1) {
            if (last < replica.highWatermark()) {
                batch.complete(index, result);
            } else {
                awaitingCommit.add(last + 1, new PendingAck(batch, index, result));
            }
        } else if (batch.acks() == 1 && durability == Durability.SYNC && last >= log.flushedOffset()) {
            awaitingFsync.add(last + 1, new Unflushed(last + 1, new PendingAck(batch, index, result)));
        } else {
            batch.complete(index, result);
        }
    }

    /** Called when the high watermark may have advanced, or the ISR may have become too small. */
    void completeCommitted() {
        awaitingCommit.release(replica.highWatermark(), PendingAck::succeed);
        if (!awaitingCommit.isEmpty() && replica.isLeader() && !replica.hasMinIsr()) {
            awaitingCommit.releaseAll(
                    failing(
                            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                            "The records are in the leader's log, but the ISR has since shrunk below min.insync.replicas or min.insync.racks."));
        }
    }

    private void awaitCommit(Unflushed waiter) {
        awaitingCommit.add(waiter.end, waiter.pendingAck);
    }

    void onFlushed() {
        long stored = durability == Durability.SYNC
                ? log.flushedOffset()
                : Math.max(log.flushedOffset(), flushes.acknowledgeable());
        if (!awaitingFsyncThenCommit.isEmpty()) {
            awaitingFsyncThenCommit.release(stored, this::awaitCommit);
        }
        awaitingFsync.release(stored, waiter -> waiter.pendingAck.succeed());
    }

    /**
     * The next leader decides whether the waiting records survive. As its follower, this replica soon learns that: they are committed, or
     * truncated. To fail them at once would make their producers write those twice that do survive.
     */
    void onRoleEnded() {
        handover.cancel();
        if (replica.leader() == PartitionImage.NO_LEADER) {
            giveUp();
        } else if (replica.isFollower() && !isIdle()) {
            awaitingFsync.releaseAll(this::awaitCommit);
            awaitingFsyncThenCommit.releaseAll(this::awaitCommit);
            handover = loop.schedule(this::giveUp, HANDOVER_NANOS);
        }
    }

    /** Call before a follower removes its records from {@code offset} on. */
    void beforeTruncation(long offset) {
        awaitingCommit.releaseAbove(offset, failing(ErrorCode.NOT_LEADER_OR_FOLLOWER, null));
    }

    /** Fails all waiting requests, whose records may still survive. */
    void giveUp() {
        handover.cancel();
        failAll(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
    }

    /** The error tells a producer that the outcome is unknown: the records stay in the log, and are written when possible. */
    void onWriteFailed() {
        failAll(
                ErrorCode.REQUEST_TIMED_OUT,
                "The leader has accepted the records, but lacks disk space or file descriptors to write them.");
    }

    private void failAll(ErrorCode error, @Nullable String message) {
        awaitingFsyncThenCommit.releaseAll(this::awaitCommit);
        awaitingFsync.releaseAll(this::awaitCommit);
        awaitingCommit.releaseAll(failing(error, message));
    }

    private Consumer<PendingAck> failing(ErrorCode error, @Nullable String message) {
        PartitionAppendResult result =
                PartitionAppendResult.failed(error, message, replica.leader(), replica.leaderEpoch());
        return pending -> pending.complete(result);
    }

    /** Whether no request is waiting. */
    @Override
    public boolean isIdle() {
        return awaitingCommit.isEmpty() && awaitingFsync.isEmpty() && awaitingFsyncThenCommit.isEmpty();
    }
}
