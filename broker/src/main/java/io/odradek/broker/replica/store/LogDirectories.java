package io.odradek.broker.replica.store;

import io.odradek.log.io.Disk;
import io.odradek.log.partition.FailedFlushMarker;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log directories that the start could use, and who hears when one fails. Thread-safe: which
 * they are never changes, and failures may be told from any thread.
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

    @Nullable
    LogDirectory findByPath(Path path) {
        for (LogDirectory directory : all) {
            if (directory.path().toAbsolutePath().equals(path.toAbsolutePath())) {
                return directory;
            }
        }
        return null;
    }

    /** The one that holds a log. */
    LogDirectory of(PartitionLog replica) {
        for (LogDirectory directory : all) {
            if (directory.holds(replica)) {
                return directory;
            }
        }
        throw new IllegalStateException(replica + " is in no log directory");
    }

    /**
     * Takes a directory out of service if {@code cause} says that its disk failed, or that a single
     * path cannot be used, and all of the directory is away. Blocks.
     */
    public void check(LogDirectory directory, IOException cause) {
        LogException.Category category = LogException.categoryOf(cause);
        if (category == LogException.Category.FAILED
                || (category == LogException.Category.BLOCKED && !directory.exists())) {
            failures.failed(directory, cause);
        }
    }

    /** Takes it out of service, whatever {@code cause} says. */
    void fail(LogDirectory directory, IOException cause) {
        failures.failed(directory, cause);
    }

    /** As {@link #check(LogDirectory, IOException)}, of the one that holds a log. */
    public void check(PartitionLog replica, IOException cause) {
        for (LogDirectory directory : all) {
            if (directory.holds(replica)) {
                check(directory, cause);
            }
        }
    }

    /** Says in {@code failed} that what was not flushed cannot be trusted, as far as that goes. */
    public static void writeFailureMarkers(Disk disk, Executor io, List<LogDirectory> failed, Runnable callback) {
        io.execute(() -> {
            for (LogDirectory directory : failed) {
                try {
                    FailedFlushMarker.create(disk, directory.path());
                } catch (IOException e) {
                    LOG.warn("Cannot leave a mark of the failure in {}: {}", directory, e.getMessage());
                }
            }
            callback.run();
        });
    }
}
