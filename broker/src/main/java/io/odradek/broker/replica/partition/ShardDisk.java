package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.store.Deletions;
import io.odradek.broker.replica.store.LogDirectories;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.SegmentDeletion;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a shard has done on I/O threads, since it must not wait for a disk, and what follows when a
 * disk fails. Called on the shard, which is also told the results.
 */
public final class ShardDisk {
    private static final Logger LOG = LoggerFactory.getLogger(ShardDisk.class);

    /** After which a full disk is tried again. */
    public static final long AGAIN_NANOS = 500_000_000;

    private final Shard shard;
    private final Executor io;
    private final Executor deletions;
    private final LogDirectories directories;
    private volatile @Nullable LongConsumer flushNanos;

    public ShardDisk(Shard shard, Executor io, Deletions deletions, LogDirectories directories) {
        this.shard = shard;
        this.io = io;
        this.deletions = deletions;
        this.directories = directories;
    }

    /** Runs what waits for a disk. */
    public void run(Runnable work) {
        io.execute(work);
    }

    /** Runs {@code work} on an I/O thread and gives what it made to the shard. */
    public <T> void run(Supplier<T> work, Consumer<T> then) {
        io.execute(() -> {
            T made = work.get();
            shard.execute(() -> then.accept(made));
        });
    }

    /** Flushes, and tells the shard. */
    void flush(FlushTask task, Consumer<FlushTask> ended) {
        if (task.isEmpty()) {
            task.run();
            ended.accept(task);
            return;
        }
        io.execute(() -> {
            timed(task);
            shard.execute(() -> ended.accept(task));
        });
    }

    /** From now on {@code nanos} is told, on I/O threads, how long each flush took. Thread-safe. */
    public void timeFlushes(LongConsumer nanos) {
        flushNanos = nanos;
    }

    private void timed(FlushTask task) {
        @Nullable LongConsumer told = flushNanos;
        long begun = told == null ? 0 : shard.nanoTime();
        task.run();
        if (told != null) {
            told.accept(shard.nanoTime() - begun);
        }
    }

    /** Tries again what a full disk refused. */
    void tryLater(Runnable work) {
        Shard.Timer _ = shard.schedule(work, AGAIN_NANOS);
    }

    void delete(PartitionAccess partition, SegmentDeletion deletion) {
        if (!deletion.isEmpty()) {
            deletions.execute(() -> {
                try {
                    deletion.run();
                } catch (IOException e) {
                    LOG.warn("Old segments could not be deleted; the next start does.", e);
                    failed(partition, e);
                }
            });
        }
    }

    /** A disk that failed once is not trusted again: only recovery at a start may use it. */
    public void logFailed(PartitionAccess partition, LogException e) {
        if (e.category() == LogException.Category.FAILED) {
            failed(partition, e);
        } else {
            ReplicaReports.logFailed(partition, e);
        }
    }

    /** A log failed for good. Whoever was using it reports any other cause than the disk. */
    void unusable(PartitionAccess partition, LogException e) {
        if (e.category() == LogException.Category.FAILED) {
            failed(partition, e);
        }
    }

    /** Takes the replica's directory out of service, unless it is not the disk. Thread-safe. */
    public void failed(PartitionAccess partition, IOException e) {
        directories.check(partition.log(), e);
    }
}
