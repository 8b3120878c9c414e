package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.log.io.Disk;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalConfig;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.JournalTicket;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.UnclaimedEntries;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Manages the journals (write-ahead logs) of this broker's log directories, one per directory. Thread-safe: the set of
 * journals never changes.
 */
public final class JournalManager {
    private static final Logger LOG = LoggerFactory.getLogger(JournalManager.class);

    private final Disk disk;
    private final LogDirectories directories;
    private final LogDirThreads io;
    private final Shard control;
    private final Consumer<LogDirectory> onQuarantined;
    private final Map<Journal, JournalQueue> queues = new HashMap<>();

    /** @param onQuarantined told on the control event loop when a directory's recovery has quarantined all that it will */
    JournalManager(
            Disk disk,
            LogDirectories directories,
            Shard control,
            LogDirThreads io,
            Consumer<LogDirectory> onQuarantined) {
        this.onQuarantined = onQuarantined;
        this.control = control;
        this.disk = disk;
        this.directories = directories;
        this.io = io;
        directories
                .all()
                .forEach(each -> queues.put(each.journal(), new JournalQueue(each.journal(), io.of(each.path()))));
    }

    /**
     * Starts using a directory's journal, which discards its old entries. Blocks; call it once every log was opened or has failed to.
     *
     * @param unfinished the logs that may still need those entries
     * @param level of the message that the journal stays as it is
     * @return false if it has to be tried again later
     */
    boolean activate(LogDirectory directory, JournalConfig config, List<Path> unfinished, Level level) {
        if (!directory.isOnline()) {
            return true;
        }
        Optional<Path> needing =
                unfinished.stream().filter(log -> mayBeNeededBy(directory, log)).findFirst();
        if (needing.isPresent()) {
            LOG.atLevel(level)
                    .log(
                            "{} is kept and not reused, because {} could not be opened or written, and may need records"
                                    + " from it. Flushes in that directory are slower meanwhile.",
                            directory.journal(),
                            needing.get());
            return false;
        }
        try {
            quarantineUnclaimed(directory);
            control.execute(() -> onQuarantined.accept(directory));
            directory
                    .journal()
                    .begin(config.of(directory.id()), io.of(directory.path()), e -> directories.fail(directory, e));
            return true;
        } catch (IOException e) {
            LOG.atLevel(level)
                    .log(
                            "Failed to start the journal in {}; flushes there will be slower: {}",
                            directory,
                            LogException.reason(e));
            directories.check(directory, e);
            return false;
        }
    }

    /** Whether the previous process has left nothing to replay, nor a sign that the journal was lost. Blocks. */
    boolean hasNoBacklog(LogDirectory directory) {
        try {
            return directory.wasCleanShutdown() && !directory.journal().hasFile();
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a log may need the journal's old entries. Blocks. */
    private boolean mayBeNeededBy(LogDirectory directory, Path log) {
        try {
            return directory.journal().hasFile() && JournalTicket.isIn(disk, log);
        } catch (IOException e) {
            return true;
        }
    }

    private void quarantineUnclaimed(LogDirectory directory) throws IOException {
        UnclaimedEntries.quarantine(disk, directory.path(), directory.journal(), control.wallClockMs())
                .ifPresent(copy -> LOG.atLevel(directory.lackedPartitions() ? Level.WARN : Level.INFO)
                        .log(
                                "Quarantined the journal entries that belong to no partition of {} in {}. If a partition was moved"
                                        + " out after an unclean shutdown, they may be the only copy of its latest records.",
                                directory,
                                copy));
    }

    /** See {@link JournalQueue#flush}. */
    public void flush(Journal journal, List<FlushTask> tasks, LongSupplier clock, Runnable done) {
        Objects.requireNonNull(queues.get(journal)).flush(tasks, clock, done);
    }

    /**
     * Blocks; call after the logs were closed.
     *
     * @param clean whether the logs' own files are complete and fsynced
     */
    static void close(LogDirectory directory, boolean clean) {
        try {
            directory.journal().close(clean);
        } catch (IOException e) {
            LOG.warn("Failed to close {}.", directory.journal(), e);
        }
    }
}
