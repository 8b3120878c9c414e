package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.store.IoLane;
import io.odradek.broker.replica.store.Journals;
import io.odradek.broker.replica.store.LogDirectories;
import io.odradek.log.io.ColdRead;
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
public final class ShardDisk {
    private static final Logger LOG = LoggerFactory.getLogger(ShardDisk.class);

    /** After which a full disk is tried again. */
    public static final long AGAIN_NANOS = 500_000_000;

    private static final long UNTIMED = Long.MIN_VALUE;

    private final Shard shard;
    private final Executor io;
    private final Executor deletions;
    private final LogDirectories directories;
    private final Journals journals;
    private final SequencedMap<Journal, List<Flush>> gathered = new LinkedHashMap<>();
    private boolean gathering;
    private volatile @Nullable LongConsumer flushNanos;

    private record Flush(FlushTask task, Consumer<FlushTask> ended) {}

    public ShardDisk(Shard shard, Executor io, IoLane deletions, LogDirectories directories, Journals journals) {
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
    public <T> void run(Supplier<T> work, Consumer<T> then) {
        io.execute(() -> {
            T made = work.get();
            shard.execute(() -> then.accept(made));
        });
    }

    /** Has an I/O thread read what the page cache lacks, and the shard run {@code again}. */
    public void bring(ColdRead cold, Runnable again) {
        bring(io, cold, again);
    }

    /** The same for chores that look at all logs at once: one after the other, so that no flush waits for them. */
    void bringInTurn(ColdRead cold, Runnable again) {
        bring(deletions, cold, again);
    }

    private void bring(Executor threads, ColdRead cold, Runnable again) {
        threads.execute(() -> {
            cold.bring();
            shard.execute(again);
        });
    }

    /** Flushes, and tells the shard. */
    void flush(FlushTask task, Consumer<FlushTask> ended) {
        @Nullable Journal journal = task.journal();
        if (task.isEmpty()) {
            task.run();
            ended.accept(task);
        } else if (journal == null) {
            flushAlone(new Flush(task, ended));
        } else {
            together(() ->
                    gathered.computeIfAbsent(journal, _ -> new ArrayList<>()).add(new Flush(task, ended)));
        }
    }

    /** The flushes that {@code work} begins go to their journals in one message, and come back in one. */
    void together(Runnable work) {
        if (gathering) {
            work.run();
            return;
        }
        gathering = true;
        try {
            work.run();
        } finally {
            gathering = false;
            for (var next = gathered.pollFirstEntry(); next != null; next = gathered.pollFirstEntry()) {
                submit(next.getKey(), next.getValue());
            }
        }
    }

    private void submit(Journal journal, List<Flush> flushes) {
        List<FlushTask> tasks = new ArrayList<>(flushes.size());
        flushes.forEach(flush -> tasks.add(flush.task));
        long begun = begins();
        journals.flush(journal, tasks, () -> {
            took(begun);
            shard.execute(() -> together(() -> flushes.forEach(this::journaled)));
        });
    }

    private void journaled(Flush flush) {
        if (flush.task.hasRun()) {
            flush.ended.accept(flush.task);
        } else {
            flushAlone(flush);
        }
    }

    private void flushAlone(Flush flush) {
        io.execute(() -> {
            long begun = begins();
            flush.task.run();
            took(begun);
            shard.execute(() -> flush.ended.accept(flush.task));
        });
    }

    /** From now on {@code nanos} is told, on I/O threads, how long each flush took. Thread-safe. */
    public void timeFlushes(LongConsumer nanos) {
        flushNanos = nanos;
    }

    private long begins() {
        return flushNanos == null ? UNTIMED : shard.nanoTime();
    }

    private void took(long begun) {
        @Nullable LongConsumer told = flushNanos;
        if (told != null && begun != UNTIMED) {
            told.accept(shard.nanoTime() - begun);
        }
    }

    /** Tries again what a full disk refused. */
    void tryLater(Runnable work) {
        Shard.Timer _ = shard.schedule(work, AGAIN_NANOS);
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
