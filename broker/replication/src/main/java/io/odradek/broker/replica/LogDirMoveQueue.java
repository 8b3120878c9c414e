package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.FutureLogManager;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs the log directory moves of one event loop's replicas, one at a time, not counting those that wait for a hung disk. Confined to that event loop. */
final class LogDirMoveQueue implements LogDirMove.Owner {
    private static final long REPEAT_NANOS = 50_000_000;
    private static final long HANG_CHECK_NANOS = 1_000_000_000;

    private final ShardContext context;
    private final AssignedPartitions partitions;
    private final FutureLogManager futures;
    private final ShardThrottle throttle;
    private final Map<PartitionKey, LogDirMove> moves = new HashMap<>();
    private final ArrayDeque<LogDirMove> waiting = new ArrayDeque<>();
    private final List<LogDirMove> running = new ArrayList<>();
    private Shard.Timer nextCheck = () -> {};

    LogDirMoveQueue(
            ShardContext context, AssignedPartitions partitions, FutureLogManager futures, ShardThrottle throttle) {

        this.throttle = throttle;
        this.context = context;
        this.partitions = partitions;
        this.futures = futures;
    }

    /** Moves a replica to another directory; naming its current directory cancels a move. */
    ErrorCode move(PartitionKey key, LogDirectory destination) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        if (assigned == null || assigned.hosted == null) {
            return assigned != null && assigned.failed
                    ? ErrorCode.KAFKA_STORAGE_ERROR
                    : ErrorCode.REPLICA_NOT_AVAILABLE;
        }
        if (destination.holds(assigned.hosted.log())) {
            cancel(key);
        } else {
            begin(assigned.hosted, destination);
        }
        return ErrorCode.NONE;
    }

    /** Starts a move, replacing any other move of the same replica. */
    private void begin(HostedPartition partition, LogDirectory destination) {
        @Nullable LogDirMove before = moves.get(partition.key());
        if (before != null && before.destination() == destination) {
            return;
        }
        cancel(partition.key());
        LogDirMove move = new LogDirMove(context, this, futures, throttle, partition, destination);
        moves.put(partition.key(), move);
        waiting.add(move);
        next();
    }

    /** Leaves the replica in its current directory. */
    private void cancel(PartitionKey key) {
        @Nullable LogDirMove move = moves.remove(key);
        if (move != null && !waiting.remove(move)) {
            move.cancel();
        }
    }

    @Override
    public boolean canSuspend(HostedPartition partition) {
        return partitions.canSuspend(partition);
    }

    @Override
    public void swapWhenSafe(LogDirMove move) {
        HostedPartition hosted = move.partition();
        LogCheckpoint state = hosted.checkpointState().flushedTo(hosted.log().logEndOffset());
        Runnable reopen = partitions.suspend(hosted);
        Runnable changed = () -> {
            onEnded(move);
            reopen.run();
        };
        hosted.close(() -> context.disk()
                .run(
                        null,
                        () -> futures.replaceCurrent(
                                move.future(),
                                hosted.log(),
                                state,
                                () -> context.loop().execute(changed))));
    }

    @Override
    public void onEnded(LogDirMove move) {
        if (move.wasInterrupted() && move.partition().access().tier() != null) {
            repeatWhenOpen(move);
        } else {
            moves.remove(move.partition().key(), move);
        }
        running.remove(move);
        move.partition()
                .pauseCompaction(
                        running.stream().anyMatch(other -> other.partition().equals(move.partition())));
        next();
    }

    /** Tiered storage suspends a replica to restart or recall its log, which must not cancel its move. */
    private void repeatWhenOpen(LogDirMove move) {
        PartitionKey key = move.partition().key();
        Shard.Timer _ = context.loop()
                .schedule(
                        () -> {
                            @Nullable AssignedPartition assigned = partitions.get(key);
                            if (assigned != null && assigned.hosted == null && !assigned.failed) {
                                repeatWhenOpen(move);
                            } else if (moves.remove(key, move)) {
                                var _ = move(key, move.destination());
                            }
                        },
                        REPEAT_NANOS);
    }

    private void next() {
        if (running.stream().allMatch(this::isStuck)) {
            waiting.stream().filter(move -> !isStuck(move)).findFirst().ifPresent(move -> {
                waiting.remove(move);
                running.add(move);
                move.partition().pauseCompaction(true);
                move.start();
            });
        }
        nextCheck.cancel();
        if (!waiting.isEmpty()) {
            nextCheck = context.loop().schedule(this::next, HANG_CHECK_NANOS);
        }
    }

    private boolean isStuck(LogDirMove move) {
        return context.disk().isHung(move.partition().log().directory())
                || context.disk().isHung(move.destination().path());
    }

    List<FutureReplica> describe() {
        List<FutureReplica> all = new ArrayList<>();
        moves.values().forEach(move -> all.add(move.describe()));
        return all;
    }
}
