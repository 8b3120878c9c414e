package io.odradek.broker.replica.store;

import io.odradek.log.io.Disk;
import io.odradek.log.partition.FailedFlushMarker;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log directories that were usable at startup. Decides whether an I/O error takes one offline. Thread-safe: the set
 * of directories never changes, and errors may be reported from any thread.
 */
public final class LogDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirectories.class);

    private final List<LogDirectory> all;
    private final LogDirFailureHandler failures;

    public LogDirectories(List<LogDirectory> all, LogDirFailureHandler failures) {
        this.all = all;
        this.failures = failures;
    }

    List<LogDirectory> all() {
        return all;
    }

    public List<Path> online() {
        return all.stream()
                .filter(LogDirectory::isOnline)
                .map(LogDirectory::path)
                .toList();
    }

    /** Those that heartbeats do not name as offline. Confined to the control event loop. */
    List<LogDirectory> notReportedOffline() {
        return all.stream().filter(directory -> !failures.isReported(directory)).toList();
    }

    @Nullable
    LogDirectory findByPath(Path path) {
        for (LogDirectory directory : all) {
            if (directory.path().toAbsolutePath().equals(path.toAbsolutePath())) {
                return directory;
            }
        }
        return null;
    }

    /** The directory that holds a log. */
    LogDirectory of(PartitionLog replica) {
        for (LogDirectory directory : all) {
            if (directory.holds(replica)) {
                return directory;
            }
        }
        throw new IllegalStateException(replica + " is in no log directory");
    }

    /**
     * Takes a directory offline if {@code cause} is a disk failure, or if a single path is unusable and the whole
     * directory has disappeared. Blocks.
     */
    public void check(LogDirectory directory, IOException cause) {
        LogException.Category category = LogException.categoryOf(cause);
        if (category == LogException.Category.FAILED
                || (category == LogException.Category.BLOCKED && !directory.exists())) {
            failures.failed(directory, cause);
        }
    }

    /** The log was closed half changed. It needs recovery, in this process or the next. */
    public void markInterrupted(PartitionLog log) {
        of(log).markInterrupted(log);
    }

    boolean canServeWithout(Set<LogDirectory> lost) {
        return failures.canServeWithout(lost);
    }

    /** Takes the directory offline, regardless of the type of {@code cause}. */
    void fail(LogDirectory directory, IOException cause) {
        failures.failed(directory, cause);
    }

    /** Like {@link #check(LogDirectory, IOException)}, for the directory that holds a log. */
    public void check(PartitionLog replica, IOException cause) {
        for (LogDirectory directory : all) {
            if (directory.holds(replica)) {
                check(directory, cause);
            }
        }
    }

    /**
     * Makes a best effort to leave a marker in each failed directory, which says that data that was not fsynced cannot
     * be trusted.
     */
    public static void writeFailureMarkers(Disk disk, Executor io, List<LogDirectory> failed, Runnable callback) {
        io.execute(() -> {
            for (LogDirectory directory : failed) {
                try {
                    FailedFlushMarker.create(disk, directory.path());
                } catch (IOException e) {
                    LOG.warn("Failed to write the failure marker in {}: {}", directory, e.getMessage());
                }
            }
            callback.run();
        });
    }
}
