package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardTools;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.FutureLogs;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The replicas of a shard that move to other directories, one after another. Confined to it. */
final class DirectoryMoves implements DirectoryMove.Owner {
    private final ShardTools shard;
    private final AssignedPartitions partitions;
    private final FutureLogs futures;
    private final ShardThrottle throttle;
    private final Map<PartitionKey, DirectoryMove> moves = new HashMap<>();
    private final ArrayDeque<DirectoryMove> waiting = new ArrayDeque<>();
    private boolean busy;

    DirectoryMoves(ShardTools shard, AssignedPartitions partitions, FutureLogs futures, ShardThrottle throttle) {
        this.throttle = throttle;
        this.shard = shard;
        this.partitions = partitions;
        this.futures = futures;
    }

    /** Moves a replica to another directory, or has it stay in its own. */
    ErrorCode move(PartitionKey key, LogDirectory to) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        if (assigned == null || assigned.hosted == null) {
            return assigned != null && assigned.failed
                    ? ErrorCode.KAFKA_STORAGE_ERROR
                    : ErrorCode.REPLICA_NOT_AVAILABLE;
        }
        if (to.holds(assigned.hosted.log())) {
            cancel(key);
        } else {
            begin(assigned.hosted, to);
        }
        return ErrorCode.NONE;
    }

    /** Moves a replica, instead of wherever it is going. */
    private void begin(HostedPartition partition, LogDirectory to) {
        @Nullable DirectoryMove before = moves.get(partition.key());
        if (before != null && before.to() == to) {
            return;
        }
        cancel(partition.key());
        DirectoryMove move = new DirectoryMove(shard, this, futures, throttle, partition, to);
        moves.put(partition.key(), move);
        waiting.add(move);
        next();
    }

    /** It stays where it is. */
    private void cancel(PartitionKey key) {
        @Nullable DirectoryMove move = moves.remove(key);
        if (move != null && !waiting.remove(move)) {
            move.cancel();
        }
    }

    @Override
    public boolean mayStop(HostedPartition partition) {
        return partitions.mayStop(partition);
    }

    @Override
    public void change(DirectoryMove move) {
        HostedPartition hosted = move.partition();
        LogCheckpoint state = hosted.state().flushedTo(hosted.log().logEndOffset());
        Runnable reopen = partitions.suspend(hosted);
        Runnable changed = () -> {
            ended(move);
            reopen.run();
        };
        hosted.close(() -> shard.disk()
                .run(() -> futures.change(
                        move.future(), hosted.log(), state, () -> shard.loop().execute(changed))));
    }

    @Override
    public void ended(DirectoryMove move) {
        moves.remove(move.partition().key(), move);
        move.partition().pauseCompaction(false);
        busy = false;
        next();
    }

    private void next() {
        @Nullable DirectoryMove move = busy ? null : waiting.poll();
        if (move != null) {
            busy = true;
            move.partition().pauseCompaction(true);
            move.start();
        }
    }

    List<FutureReplica> describe() {
        List<FutureReplica> all = new ArrayList<>();
        moves.values().forEach(move -> all.add(move.describe()));
        return all;
    }
}
