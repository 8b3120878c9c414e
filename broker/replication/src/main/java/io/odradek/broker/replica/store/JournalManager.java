package io.odradek.broker.replica.store;

import io.odradek.log.io.Disk;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalConfig;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.JournalTicket;
import io.odradek.log.partition.LogException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the journals (write-ahead logs) of this broker's log directories, one per directory. Thread-safe: the set of
 * journals never changes.
 */
public final class JournalManager {
    private static final Logger LOG = LoggerFactory.getLogger(JournalManager.class);

    private final Disk disk;
    private final LogDirectories directories;
    private final Executor io;
    private final Map<Journal, JournalQueue> queues = new HashMap<>();

    JournalManager(Disk disk, LogDirectories directories, Executor io) {
        this.disk = disk;
        this.directories = directories;
        this.io = io;
        directories.all().forEach(each -> queues.put(each.journal(), new JournalQueue(each.journal(), io)));
    }

    /**
     * Starts using a directory's journal, which discards its old entries. Blocks; call it once no log waits for them.
     *
     * @param unopened a log that could not be opened and may need them, in which case the journal stays as it is
     */
    void activate(LogDirectory directory, JournalConfig config, @Nullable Path unopened) {
        if (unopened != null) {
            LOG.warn(
                    "{} is kept and not reused, because {} could not be opened and may need records"
                            + " from it. Flushes in that directory are slower until the broker starts with that"
                            + " partition open, or without it.",
                    directory.journal(),
                    unopened);
        } else if (directory.isOnline()) {
            activate(directory, config);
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

    /** Whether a log that is not open may need the journal's old entries. Blocks. */
    boolean mayBeNeededBy(LogDirectory directory, Path log) {
        try {
            return disk.exists(directory.path().resolve(Journal.NAME)) && JournalTicket.isIn(disk, log);
        } catch (IOException e) {
            return true;
        }
    }

    private void activate(LogDirectory directory, JournalConfig config) {
        try {
            directory.journal().begin(config.of(directory.id()), io, e -> directories.fail(directory, e));
        } catch (IOException e) {
            LOG.warn(
                    "Failed to start the journal in {}; flushes there will be slower: {}",
                    directory,
                    LogException.reason(e));
            directories.check(directory, e);
        }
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
    public void close(boolean clean) {
        for (LogDirectory directory : directories.all()) {
            try {
                directory.journal().close(clean);
            } catch (IOException e) {
                LOG.warn("Failed to close {}.", directory.journal(), e);
            }
        }
    }
}
