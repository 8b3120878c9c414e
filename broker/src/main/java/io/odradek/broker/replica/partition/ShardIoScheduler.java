package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.store.BoundedExecutor;
import io.odradek.broker.replica.store.JournalManager;
import io.odradek.broker.replica.store.LogDirectories;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.journal.Journal;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.SegmentDeletion;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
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
public final class ShardIoScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(ShardIoScheduler.class);

    /** After which a full disk is tried again. */
    public static final long RETRY_NANOS = 500_000_000;

    private static final long UNTIMED = Long.MIN_VALUE;

    private final Shard shard;
    private final Executor io;
    private final Executor deletions;
    private final LogDirectories directories;
    private final JournalManager journals;
    private final SequencedMap<Journal, List<Flush>> batched = new LinkedHashMap<>();
    private boolean batching;
    private volatile @Nullable LongConsumer flushTimeListener;

    private record Flush(FlushTask task, Consumer<FlushTask> onDone) {}

    public ShardIoScheduler(Shard shard, Executor io, BoundedExecutor deletions, LogDirectories directories, JournalManager journals) {
        this.shard = shard;
        this.io = io;
        this.deletions = deletions;
        this.directories = directories;
        this.journals = journals;
    }

    /** Runs what waits for a disk. */
    public void run(Runnable work) {
        io.execute(work);
    }

    /** Runs {@code work} on an I/O thread and gives what it made to the shard. */
    public <T> void run(Supplier<T> work, Consumer<T> callback) {
        io.execute(() -> {
            T result = work.get();
            shard.execute(() -> callback.accept(result));
        });
    }

    /** Has an I/O thread read what the page cache lacks, and the shard run {@code retry}. */
    public void prefetch(PageCacheMissException miss, Runnable retry) {
        prefetch(io, miss, retry);
    }

    /** The same for chores that look at all logs at once: one after the other, so that no flush waits for them. */
    void prefetchSerially(PageCacheMissException miss, Runnable retry) {
        prefetch(deletions, miss, retry);
    }

    private void prefetch(Executor threads, PageCacheMissException miss, Runnable retry) {
        threads.execute(() -> {
            miss.prefetch();
            shard.execute(retry);
        });
    }

    /** Flushes, and tells the shard. */
    void flush(FlushTask task, Consumer<FlushTask> onDone) {
        @Nullable Journal journal = task.journal();
        if (task.isEmpty()) {
            task.run();
            onDone.accept(task);
        } else if (journal == null) {
            flushDirectly(new Flush(task, onDone));
        } else {
            batchFlushes(() ->
                    batched.computeIfAbsent(journal, _ -> new ArrayList<>()).add(new Flush(task, onDone)));
        }
    }

    /** The flushes that {@code work} begins go to their journals in one message, and come back in one. */
    void batchFlushes(Runnable work) {
        if (batching) {
            work.run();
            return;
        }
        batching = true;
        try {
            work.run();
        } finally {
            batching = false;
            for (var next = batched.pollFirstEntry(); next != null; next = batched.pollFirstEntry()) {
                submit(next.getKey(), next.getValue());
            }
        }
    }

    private void submit(Journal journal, List<Flush> flushes) {
        List<FlushTask> tasks = new ArrayList<>(flushes.size());
        flushes.forEach(flush -> tasks.add(flush.task));
        long startNanos = startTimer();
        journals.flush(journal, tasks, () -> {
            recordFlushTime(startNanos);
            shard.execute(() -> batchFlushes(() -> flushes.forEach(this::onJournaled)));
        });
    }

    private void onJournaled(Flush flush) {
        if (flush.task.hasRun()) {
            flush.onDone.accept(flush.task);
        } else {
            flushDirectly(flush);
        }
    }

    private void flushDirectly(Flush flush) {
        io.execute(() -> {
            long startNanos = startTimer();
            flush.task.run();
            recordFlushTime(startNanos);
            shard.execute(() -> flush.onDone.accept(flush.task));
        });
    }

    /** From now on {@code nanos} is told, on I/O threads, how long each flush took. Thread-safe. */
    public void timeFlushes(LongConsumer nanos) {
        flushTimeListener = nanos;
    }

    private long startTimer() {
        return flushTimeListener == null ? UNTIMED : shard.nanoTime();
    }

    private void recordFlushTime(long startNanos) {
        @Nullable LongConsumer listener = flushTimeListener;
        if (listener != null && startNanos != UNTIMED) {
            listener.accept(shard.nanoTime() - startNanos);
        }
    }

    /** Tries again what a full disk refused. */
    void retryLater(Runnable work) {
        Shard.Timer _ = shard.schedule(work, RETRY_NANOS);
    }

    void delete(PartitionAccess partition, SegmentDeletion deletion) {
        deletions.execute(() -> {
            try {
                deletion.run();
            } catch (IOException e) {
                LOG.warn("Old segments could not be deleted; the next start does.", e);
                failed(partition, e);
            }
        });
    }

    /** A disk that failed once is not trusted again: only recovery at a start may use it. */
    public void logFailed(PartitionAccess partition, LogException e) {
        if (e.category() == LogException.Category.FAILED) {
            failed(partition, e);
        } else {
            ReplicaEventLogger.logFailed(partition, e);
        }
    }

    /** A log failed for good. Whoever was using it reports any other cause than the disk. */
    void onLogUnusable(PartitionAccess partition, LogException e) {
        if (e.category() == LogException.Category.FAILED) {
            failed(partition, e);
        }
    }

    /** Takes the replica's directory out of service, unless it is not the disk. Thread-safe. */
    public void failed(PartitionAccess partition, IOException e) {
        directories.check(partition.log(), e);
    }
}
