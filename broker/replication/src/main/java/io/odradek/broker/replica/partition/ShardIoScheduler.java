package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.schedule.FlushStagger;
import io.odradek.broker.replica.schedule.ManagedReplica;
import io.odradek.broker.replica.store.JournalManager;
import io.odradek.broker.replica.store.LogDirectories;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.journal.Journal;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.SegmentDeletion;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.lang.ScopedValue.CallableOp;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an event loop's blocking disk work (fsyncs, prefetches and deletions) on I/O threads, and handles disk failures.
 * Called on the event loop, which also receives the results.
 */
public final class ShardIoScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(ShardIoScheduler.class);

    /** The backoff before an operation on a full disk is retried. */
    public static final long RETRY_NANOS = 500_000_000;

    private static final long UNTIMED = Long.MIN_VALUE;

    private final Shard shard;
    private final LogDirThreads io;
    private final LogDirectories directories;
    private final JournalManager journals;
    private final SequencedMap<Journal, List<Flush>> batched = new LinkedHashMap<>();
    private final Map<Journal, FlushStagger> staggers = new HashMap<>();
    private boolean batching;
    private volatile @Nullable LongConsumer flushTimeListener;

    private record Flush(FlushTask task, Consumer<FlushTask> onDone) {}

    public ShardIoScheduler(Shard shard, LogDirThreads io, LogDirectories directories, JournalManager journals) {
        this.shard = shard;
        this.io = io;

        this.directories = directories;
        this.journals = journals;
    }

    /** Runs blocking work on an I/O thread of the log directory that holds {@code path}. */
    public void run(@Nullable Path path, Runnable work) {
        io.of(path).execute(work);
    }

    /** Runs {@code work} on an I/O thread and passes its result to the event loop. */
    public <T> void run(@Nullable Path path, Supplier<T> work, Consumer<T> callback) {
        run(path, () -> {
            T result = work.get();
            shard.execute(() -> callback.accept(result));
        });
    }

    /** Loads the missing data into the page cache on an I/O thread, then runs {@code retry} on the event loop. */
    public void prefetch(PageCacheMissException miss, Runnable retry) {
        prefetch(io.of(miss.path()), miss, retry);
    }

    /** Like {@link #prefetch}, but {@code retry} also runs if the disk turns out to be hung. */
    public void prefetchUnlessHung(PageCacheMissException miss, Runnable retry) {
        io.runUnlessHung(shard, miss.path(), miss::prefetch, _ -> retry.run(), () -> {});
    }

    /**
     * Like {@link #prefetch}, for maintenance that scans all logs: the reads run one at a time, so that they never
     * delay a flush.
     */
    public void prefetchSerially(PageCacheMissException miss, Runnable retry) {
        prefetch(io.deletions(miss.path()), miss, retry);
    }

    private void prefetch(Executor threads, PageCacheMissException miss, Runnable retry) {
        threads.execute(() -> {
            miss.prefetch();
            shard.execute(retry);
        });
    }

    /**
     * Runs the flush, through the journal (a write-ahead log) if it has one, and reports the result on the event loop.
     */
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

    /**
     * Submits the flushes that {@code work} starts to each journal as one batch, whose results also return together.
     */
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

    /** See {@link FlushStagger#defer}. */
    boolean deferFlush(Journal journal, ManagedReplica replica) {
        return stagger(journal).defer(replica);
    }

    private FlushStagger stagger(Journal journal) {
        return staggers.computeIfAbsent(journal, _ -> new FlushStagger(shard, journal.overlap(), this::batchFlushes));
    }

    private void submit(Journal journal, List<Flush> flushes) {
        List<FlushTask> tasks = new ArrayList<>(flushes.size());
        flushes.forEach(flush -> tasks.add(flush.task));
        long startNanos = startTimer();
        FlushStagger stagger = stagger(journal);
        stagger.onSubmitted();
        journals.flush(journal, tasks, shard::nanoTime, () -> {
            recordFlushTime(startNanos);
            shard.execute(() -> {
                stagger.onCompleted();
                batchFlushes(() -> flushes.forEach(this::onJournaled));
            });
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
        io.of(flush.task.directory()).execute(() -> {
            long startNanos = shard.nanoTime();
            try {
                flush.task.run();
                FlushTask.reportDuration(List.of(flush.task), startNanos, shard.nanoTime());
            } finally {
                recordFlushTime(startNanos);
                shard.execute(() -> flush.onDone.accept(flush.task));
            }
        });
    }

    /** Registers a listener that receives the duration of each later flush, on I/O threads. Thread-safe. */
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

    /** Retries an operation that failed because the disk was full. */
    public void retryLater(Runnable work) {
        Shard.Timer _ = shard.schedule(work, RETRY_NANOS);
    }

    /** Whether the disk of the log directory that holds {@code path} does not respond. */
    public boolean isHung(Path path) {
        return io.isHung(path);
    }

    /**
     * Runs an operation of one log. An unchecked exception fails only that operation, and not the other partitions' work in the
     * same task; it is thrown again in a task of its own.
     */
    <T> T isolate(CallableOp<T, LogException> operation) throws LogException {
        try {
            return operation.call();
        } catch (RuntimeException | Error e) {
            shard.execute(() -> {
                throw e;
            });
            throw new LogException(LogException.Category.CLOSED, e.toString(), e);
        }
    }

    /** @param onDone told on the event loop whether the log's start is now durable */
    void delete(ManagedReplica replica, PartitionAccess partition, SegmentDeletion deletion, Consumer<Boolean> onDone) {
        io.deletions(partition.log().directory()).execute(() -> {
            try {
                deletion.run();
                shard.execute(() -> onDone.accept(true));
            } catch (IOException e) {
                LOG.warn("Failed to delete old segments; they will be deleted when the log is next opened.", e);
                failed(partition, e);
                shard.execute(() -> {
                    onDone.accept(false);
                    if (LogException.isTransient(e) && !replica.isClosed()) {
                        deletion.interrupted(e);
                    }
                });
            }
        });
    }

    /** Runs {@code callback} on the event loop once the deletions and serial prefetches so far are done in that log directory. */
    public void afterDeletions(Path path, Runnable callback) {
        io.deletions(path).execute(() -> shard.execute(callback));
    }

    /** A disk that has failed once is not used again until log recovery at the next start. */
    public void logFailed(PartitionAccess partition, LogException e) {
        if (e.category() == LogException.Category.FAILED) {
            failed(partition, e);
        } else {
            ReplicaEventLogger.logFailed(partition, e);
        }
    }

    /** Closes a log that will be deleted or recovered, then runs {@code callback} on the event loop. */
    public void closeUnflushed(PartitionLog log, Runnable callback) {
        io.of(log.directory()).execute(() -> {
            try {
                log.close(false);
            } catch (LogException e) {
                LOG.warn("Failed to close {}.", log, e);
            } finally {
                shard.execute(callback);
            }
        });
    }

    /** Takes the replica's log directory offline, unless the error is not a disk failure. Thread-safe. */
    public void failed(PartitionAccess partition, IOException e) {
        PartitionLog log = partition.log();
        if (LogException.categoryOf(e) == LogException.Category.BLOCKED) {
            // Only this category makes the check read the disk.
            run(log.directory(), () -> directories.check(log, e));
        } else {
            directories.check(log, e);
        }
    }
}
