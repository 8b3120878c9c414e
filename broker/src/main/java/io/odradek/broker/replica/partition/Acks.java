package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.wait.OffsetWaiters;
import io.odradek.log.partition.PartitionLog;
import io.odradek.wire.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The producers whose records are in a partition's log and who wait for more. Confined to its
 * shard.
 */
final class Acks {
    private final PartitionReplica replica;
    private final PartitionLog log;
    private final Durability durability;
    private final FlushSchedule flushes;
    private final OffsetWaiters<AppendBatch.Pending> committed = new OffsetWaiters<>();
    private final OffsetWaiters<AppendBatch.Pending> onDisk = new OffsetWaiters<>();

    private final OffsetWaiters<Unflushed> flushedFirst = new OffsetWaiters<>();

    /** With {@code acks=all} it waits for the fsync of {@code flush.messages}, then for the high watermark. */
    private record Unflushed(long end, AppendBatch.Pending pending) {}

    Acks(PartitionReplica replica, PartitionLog log, Durability durability, FlushSchedule flushes) {
        this.flushes = flushes;
        this.replica = replica;
        this.log = log;
        this.durability = durability;
    }

    /** Answers now or later, as {@code acks} asks: what was appended at these offsets is done. */
    void await(AppendBatch batch, int index, long first, long last, long appendTimeMs) {
        AppendAnswer done = new AppendAnswer(
                ErrorCode.NONE,
                null,
                first,
                appendTimeMs,
                log.logStartOffset(),
                replica.leader(),
                replica.leaderEpoch());
        if (batch.acks() != 0 && durability == Durability.PAGE_CACHE && last >= flushes.acknowledgeable()) {
            AppendBatch.Pending pending = batch.await(index, done);
            if (batch.acks() == 1) {
                onDisk.add(last + 1, pending);
            } else {
                flushedFirst.add(last + 1, new Unflushed(last + 1, pending));
            }
        } else if (batch.acks() == -1) {
            if (last < replica.highWatermark()) {
                batch.answer(index, done);
            } else {
                committed.add(last + 1, batch.await(index, done));
            }
        } else if (batch.acks() == 1 && durability == Durability.SYNC && last >= log.flushedOffset()) {
            onDisk.add(last + 1, batch.await(index, done));
        } else {
            batch.answer(index, done);
        }
    }

    /** The watermark may have moved, or the in-sync set become too small. */
    void settle() {
        committed.release(replica.highWatermark(), AppendBatch.Pending::succeed);
        if (!committed.isEmpty() && replica.isLeader() && !replica.enoughInSync()) {
            failAll(
                    committed,
                    ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    "The records are in the leader's log, but so many replicas have left the"
                            + " in-sync set since that it is smaller than min.insync.replicas.");
        }
    }

    private void awaitCommit(Unflushed waiter) {
        committed.add(waiter.end, waiter.pending);
    }

    void flushed() {
        if (!flushedFirst.isEmpty()) {
            flushedFirst.release(log.flushedOffset(), this::awaitCommit);
        }
        onDisk.release(log.flushedOffset(), AppendBatch.Pending::succeed);
    }

    /** Whether the records stay is another leader's to say. */
    void roleEnded() {
        flushedFirst.releaseAll(this::awaitCommit);
        failAll(committed, ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
        failAll(onDisk, ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
    }

    private void failAll(OffsetWaiters<AppendBatch.Pending> waiters, ErrorCode error, @Nullable String message) {
        AppendAnswer answer = AppendAnswer.refused(error, message, replica.leader(), replica.leaderEpoch());
        waiters.releaseAll(pending -> pending.finish(answer));
    }
}
