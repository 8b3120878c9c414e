package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.log.io.Disk;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs blocking work that empties or replaces a log which no event loop is using. Thread-safe. */
public final class SuspendedLogWorker {
    private final Disk disk;
    private final LogDirectories directories;
    private final CheckpointWriter checkpoints;
    private final Shard control;
    private final LogDirThreads io;

    /** Work for an I/O thread. */
    @FunctionalInterface
    public interface Work {
        void run(Disk disk) throws IOException;
    }

    SuspendedLogWorker(
            Disk disk, LogDirectories directories, CheckpointWriter checkpoints, Shard control, LogDirThreads io) {
        this.disk = disk;
        this.directories = directories;
        this.checkpoints = checkpoints;
        this.control = control;
        this.io = io;
    }

    /**
     * @param checkpoint is durable before the work begins, and must be valid for the log both before and after it; null
     *     if the work lowers no offset
     * @param done receives the failure, if any, on any thread; it may not be called while the broker shuts down
     */
    public void run(
            PartitionLog log, @Nullable LogCheckpoint checkpoint, Work work, Consumer<@Nullable IOException> done) {
        // Queued segment deletions go first, because the work may reuse their file names.
        Runnable start = () -> io.deletions(log.directory())
                .execute(() -> io.openings(log.directory()).execute(() -> done.accept(attempt(log, work))));
        if (checkpoint == null) {
            start.run();
        } else {
            control.execute(() -> checkpoints.replace(directories.of(log), checkpoint, start, done));
        }
    }

    /** Writes the checkpoint of a log that stays in use. {@code done} runs on any thread, also if the write has failed. */
    public void replaceCheckpoint(PartitionLog log, LogCheckpoint checkpoint, Runnable done) {
        control.execute(() -> checkpoints.replace(directories.of(log), checkpoint, done, _ -> done.run()));
    }

    private @Nullable IOException attempt(PartitionLog log, Work work) {
        try {
            work.run(disk);
            return null;
        } catch (IOException e) {
            if (LogException.categoryOf(e) == LogException.Category.CLOSED) {
                directories.markInterrupted(log);
            }
            directories.check(log, e);
            return e;
        }
    }
}
