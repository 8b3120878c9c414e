package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardTools;
import io.odradek.broker.replica.store.FutureLog;
import io.odradek.broker.replica.store.FutureLogs;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a replica to another directory of this broker (KIP-113): what is committed, a piece at a
 * time on I/O threads, while the log goes on. Once the copy has all of it the shard stops the
 * replica for a moment, in which the rest is copied and the two change places. Confined to its
 * shard; one step at a time.
 */
final class DirectoryMove {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryMove.class);
    private static final int PIECE_BYTES = 1 << 20;
    private static final long AGAIN_NANOS = 50_000_000;

    private final ShardTools shard;
    private final Owner owner;
    private final FutureLogs futures;
    private final ShardThrottle throttle;
    private final HostedPartition partition;
    private final LogDirectory to;
    private @Nullable FutureLog future;
    private long end;
    private long bytes;
    private boolean cancelled;
    private boolean over;
    private final Impatience reader = new Impatience();

    /** Who knows the replicas of the shard. */
    interface Owner {
        /** Whether a replica can be stopped for the last piece of its log. */
        boolean mayStop(HostedPartition partition);

        /** A copy has all that is committed: it takes the log's place. */
        void change(DirectoryMove move);

        /** It has arrived, or will not. */
        void ended(DirectoryMove move);
    }

    /** What became of a step on an I/O thread. */
    private record Stepped(
            @Nullable FutureLog future,
            long end,
            long bytes,
            @Nullable Exception failure) {}

    DirectoryMove(
            ShardTools shard,
            Owner owner,
            FutureLogs futures,
            ShardThrottle throttle,
            HostedPartition partition,
            LogDirectory to) {
        this.shard = shard;
        this.owner = owner;
        this.futures = futures;
        this.throttle = throttle;
        this.partition = partition;
        this.to = to;
    }

    LogDirectory to() {
        return to;
    }

    HostedPartition partition() {
        return partition;
    }

    FutureLog future() {
        FutureLog made = future;
        if (made == null) {
            throw new IllegalStateException("there is no copy yet");
        }
        return made;
    }

    FutureReplica describe() {
        return new FutureReplica(
                partition.topic(),
                partition.key().partition(),
                to.id(),
                bytes,
                Math.max(0, partition.log().logEndOffset() - end));
    }

    void start() {
        if (partition.isClosed()) {
            giveUp();
            return;
        }
        long start = partition.log().logStartOffset();
        UUID id = new UUID(shard.wallClockMs(), shard.now());
        disk(() -> {
            FutureLog made = futures.open(to, partition.key(), partition.topic(), id, start);
            return new Stepped(made, start, 0, null);
        });
    }

    /** Stops soon, and nothing is left of the copy. */
    void cancel() {
        cancelled = true;
    }

    /** Work for an I/O thread. */
    @FunctionalInterface
    private interface Work {
        Stepped run() throws IOException;
    }

    private void disk(Work work) {
        shard.disk()
                .run(
                        () -> {
                            try {
                                return work.run();
                            } catch (IOException | RuntimeException e) {
                                return new Stepped(null, 0, 0, e);
                            }
                        },
                        this::stepped);
    }

    private void stepped(Stepped result) {
        if (result.failure != null) {
            LOG.warn(
                    "Partition {}-{} is not moved to {}: {}",
                    partition.topic(),
                    partition.key().partition(),
                    to,
                    result.failure.toString());
            cancelled = true;
        } else {
            future = result.future;
            end = result.end;
            bytes = result.bytes;
        }
        step();
    }

    private void later() {
        Shard.Timer _ = shard.loop().schedule(this::step, AGAIN_NANOS);
    }

    private void step() {
        if (over) {
            return;
        }
        if (cancelled || partition.isClosed()) {
            giveUp();
            return;
        }
        PartitionLog source = partition.log();
        long committed = partition.replica().highWatermark();
        FutureLog copy = future();
        if (source.logStartOffset() > end) {
            long start = source.logStartOffset();
            disk(() -> {
                copy.log().truncateFullyAndStartAt(start);
                return new Stepped(copy, start, 0, null);
            });
        } else if (end >= committed) {
            change();
        } else if (throttle.room() <= 0) {
            throttle.hold(this, this::step);
        } else {
            copy(source, copy, committed);
        }
    }

    private void copy(PartitionLog source, FutureLog copy, long committed) {
        try {
            ReadOutcome read =
                    reader.look(() -> source.read(end, (int) Math.min(PIECE_BYTES, throttle.room()), committed, true));
            if (read instanceof LogSlice slice) {
                throttle.passed(slice.sizeInBytes());
                long now = shard.wallClockMs();
                disk(() -> {
                    futures.append(copy, slice, now);
                    return new Stepped(
                            copy, copy.log().logEndOffset(), copy.log().sizeInBytes(), null);
                });
            } else {
                later();
            }
        } catch (ColdRead cold) {
            shard.disk().bring(cold, this::step);
        } catch (LogException e) {
            shard.disk().logFailed(partition.access(), e);
            giveUp();
        }
    }

    /** Whoever leads waits for its own proposals first: who follows it here would not know them. */
    private void change() {
        if (!owner.mayStop(partition)) {
            later();
            return;
        }
        over = true;
        owner.change(this);
    }

    private void giveUp() {
        over = true;
        @Nullable FutureLog copy = future;
        if (copy != null) {
            shard.disk().run(() -> futures.discard(copy, partition.topic(), partition.key()));
        }
        owner.ended(this);
    }
}
