package io.odradek.broker.replica;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.store.FutureLog;
import io.odradek.broker.replica.store.FutureLogManager;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a replica to another log directory of this broker (KIP-113). Committed records are copied to a future log in
 * chunks, on I/O threads, while the replica stays online. Once the copy has caught up, the replica is briefly suspended
 * to copy the rest and swap the two logs. Confined to its event loop; one step runs at a time.
 */
final class LogDirMove {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirMove.class);
    private static final int CHUNK_BYTES = 1 << 20;
    private static final long RETRY_NANOS = 50_000_000;

    private final ShardContext context;
    private final Owner owner;
    private final FutureLogManager futures;
    private final ShardThrottle throttle;
    private final HostedPartition partition;
    private final LogDirectory destination;
    private @Nullable FutureLog future;
    private long copiedOffset;
    private long bytes;
    private boolean cancelled;
    private boolean finished;
    private boolean interrupted;
    private final NonBlockingReader reader = new NonBlockingReader();

    /** The callbacks to the owner of the event loop's replicas. */
    interface Owner {
        /** Whether the replica can be suspended to copy the rest of its log. */
        boolean canSuspend(HostedPartition partition);

        /** The future log has all committed records and should replace the current log. */
        void swapWhenSafe(LogDirMove move);

        /** The move has completed or was aborted. */
        void onEnded(LogDirMove move);
    }

    /** The result of a step on an I/O thread. */
    private record StepResult(
            @Nullable FutureLog future,
            long copiedOffset,
            long bytes,
            @Nullable Exception failure) {}

    LogDirMove(
            ShardContext context,
            Owner owner,
            FutureLogManager futures,
            ShardThrottle throttle,
            HostedPartition partition,
            LogDirectory destination) {
        this.context = context;
        this.owner = owner;
        this.futures = futures;
        this.throttle = throttle;
        this.partition = partition;
        this.destination = destination;
    }

    LogDirectory destination() {
        return destination;
    }

    HostedPartition partition() {
        return partition;
    }

    /** Whether it ended only because the replica was closed. */
    boolean wasInterrupted() {
        return interrupted;
    }

    FutureLog future() {
        FutureLog copy = future;
        if (copy == null) {
            throw new IllegalStateException("The future log has not been created yet");
        }
        return copy;
    }

    FutureReplica describe() {
        return new FutureReplica(
                partition.topic(),
                partition.key().partition(),
                destination.id(),
                bytes,
                partition.isClosed() ? 0 : Math.max(0, partition.log().logEndOffset() - copiedOffset));
    }

    void start() {
        if (partition.isClosed()) {
            abort();
            return;
        }
        long start = partition.log().logStartOffset();
        UUID id = new UUID(context.wallClockMs(), context.now());
        runOnIoThread(() -> {
            FutureLog copy = futures.open(destination, partition.key(), partition.topic(), id, start);
            return new StepResult(copy, start, 0, null);
        });
    }

    /** Stops at the next step and deletes the future log. */
    void cancel() {
        cancelled = true;
    }

    /** Work for an I/O thread. */
    @FunctionalInterface
    private interface IoStep {
        StepResult run() throws IOException;
    }

    /** For a step that uses only the destination. */
    private void runOnIoThread(IoStep ioStep) {
        context.disk()
                .run(
                        destination.path(),
                        () -> {
                            try {
                                return ioStep.run();
                            } catch (IOException | RuntimeException e) {
                                return new StepResult(null, 0, 0, e);
                            }
                        },
                        this::onStepDone);
    }

    private void onStepDone(StepResult result) {
        if (result.failure != null) {
            LOG.warn(
                    "Failed to move partition {}-{} to {}: {}",
                    partition.topic(),
                    partition.key().partition(),
                    destination,
                    result.failure.toString());
            cancelled = true;
        } else {
            future = result.future;
            copiedOffset = result.copiedOffset;
            bytes = result.bytes;
        }
        step();
    }

    private void retryLater() {
        Shard.Timer _ = context.loop().schedule(this::step, RETRY_NANOS);
    }

    private void step() {
        if (finished) {
            return;
        }
        if (cancelled || partition.isClosed()) {
            abort();
            return;
        }
        PartitionLog source = partition.log();
        long committed = partition.replica().highWatermark();
        FutureLog copy = future();
        if (source.logStartOffset() > copiedOffset) {
            long start = source.logStartOffset();
            runOnIoThread(() -> {
                copy.log().truncateFullyAndStartAt(start);
                return new StepResult(copy, start, 0, null);
            });
        } else if (copiedOffset >= committed) {
            swapWhenSafe();
        } else if (throttle.available() <= 0) {
            throttle.await(this, this::step);
        } else {
            copy(source, copy, committed);
        }
    }

    private void copy(PartitionLog source, FutureLog copy, long committed) {
        try {
            ReadOutcome read = reader.tryRead(() ->
                    source.read(copiedOffset, (int) Math.min(CHUNK_BYTES, throttle.available()), committed, true));
            if (read instanceof LogSlice slice) {
                throttle.consume(slice.sizeInBytes());
                context.disk().run(source.directory(), () -> read(slice, copy), Runnable::run);
            } else {
                retryLater();
            }
        } catch (PageCacheMissException miss) {
            context.disk().prefetch(miss, this::step);
        } catch (LogException e) {
            context.disk().logFailed(partition.access(), e);
            abort();
        }
    }

    /** Runs on an I/O thread of the source. Returns the next step, for the event loop. */
    private Runnable read(LogSlice slice, FutureLog copy) {
        try {
            ByteBuffer batches = FutureLogManager.read(slice);
            return () -> append(batches, copy);
        } catch (IOException | RuntimeException e) {
            return () -> {
                partition.repairIfCorrupt(copiedOffset, e);
                onStepDone(new StepResult(null, 0, 0, e));
            };
        }
    }

    private void append(ByteBuffer batches, FutureLog copy) {
        long now = context.wallClockMs();
        runOnIoThread(() -> {
            futures.append(copy, batches, now);
            return new StepResult(copy, copy.log().logEndOffset(), copy.log().sizeInBytes(), null);
        });
    }

    /** A leader first waits for its pending ISR changes, which the reopened replica would not know about. */
    private void swapWhenSafe() {
        if (!owner.canSuspend(partition)) {
            retryLater();
            return;
        }
        finished = true;
        owner.swapWhenSafe(this);
    }

    private void abort() {
        interrupted = !cancelled && partition.isClosed();
        finished = true;
        @Nullable FutureLog copy = future;
        if (copy != null) {
            context.disk().run(destination.path(), () -> futures.discard(copy, partition.topic(), partition.key()));
        }
        owner.onEnded(this);
    }
}
