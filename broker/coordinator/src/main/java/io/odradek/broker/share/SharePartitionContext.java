package io.odradek.broker.share;

import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.broker.share.rules.SharePartitionSettings;
import io.odradek.common.retry.Backoff;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The dependencies of the share partitions on one event loop. */
record SharePartitionContext(
        Shard shard,
        IoExecutor io,
        ShardReplicas replicas,
        MetadataView metadata,
        SharePartitionSettings settings,
        ShareTopicCreation topics,
        ShareStateClient states,
        SharePartitionStats stats) {

    /** A backoff in milliseconds. It starts short because a failover takes a fraction of a second. */
    static Backoff newBackoff() {
        return Backoff.proportional(5, 1_000);
    }

    StepTime now() {
        return new StepTime(TimeUnit.NANOSECONDS.toMillis(shard.nanoTime()), shard.wallClockMs());
    }

    Shard.Timer after(long ms, Runnable task) {
        return shard.schedule(task, TimeUnit.MILLISECONDS.toNanos(ms));
    }

    /** Runs {@code work}, which reads the slice, on an I/O thread, and passes its result to {@code then} on the event loop. */
    <T> void runOnIoThread(@Nullable LogSlice slice, Supplier<T> work, Consumer<T> then) {
        io.of(slice == null ? null : slice.path()).execute(() -> {
            T result = work.get();
            shard.execute(() -> then.accept(result));
        });
    }

    /** Reads the slice and closes it. Blocks. */
    static ByteBuffer bytes(LogSlice slice) throws IOException {
        try (slice) {
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
            if (slice.copyTo(bytes) < slice.sizeInBytes()) {
                throw new IOException("The log was truncated while reading " + slice);
            }
            return bytes.flip();
        }
    }
}
