package io.odradek.broker.replica.store;

import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a log directory offline when its disk fails (KIP-112). Data that was not fsynced there cannot be trusted, so
 * the directory stays offline until a restart recovers it. The other directories stay online; the process exits if the
 * last one fails, or the one with the metadata log. {@link #failed} may be called from any thread; the rest is confined
 * to the control event loop.
 */
public final class LogDirFailureHandler {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirFailureHandler.class);

    private final List<LogDirectory> directories;
    private final Predicate<LogDirectory> holdsMetadataLog;
    private final Shard control;
    private final FailureMarker marker;
    private final Consumer<String> fatal;
    private final List<Consumer<LogDirectory>> listeners = new ArrayList<>();
    private final Set<LogDirectory> reported = new HashSet<>();

    /** Leaves a marker that tells the next start that data in the page cache may not be on the disk. */
    public interface FailureMarker {
        /**
         * @param callback must run on the control event loop once the markers are written, or have failed
         */
        void mark(List<LogDirectory> failed, Runnable callback);
    }

    /**
     * @param holdsMetadataLog tests whether a directory holds this process's metadata log
     * @param marker writes the failure markers
     * @param fatal receives the reason why this process must exit
     */
    public LogDirFailureHandler(
            List<LogDirectory> directories,
            Predicate<LogDirectory> holdsMetadataLog,
            Shard control,
            FailureMarker marker,
            Consumer<String> fatal) {
        this.directories = directories;
        this.holdsMetadataLog = holdsMetadataLog;
        this.control = control;
        this.marker = marker;
        this.fatal = fatal;
    }

    /** Adds a listener that is called on the control event loop for every failed directory. */
    public void addListener(Consumer<LogDirectory> listener) {
        listeners.add(listener);
    }

    /** Reports an I/O error in {@code directory}. May be called repeatedly. */
    void failed(LogDirectory directory, IOException cause) {
        if (directory.takeOffline()) {
            directory.journal().halt(cause);
            control.execute(() -> offline(directory, cause));
        }
    }

    /** Whether the process goes on if these directories fail. */
    boolean canServeWithout(Set<LogDirectory> lost) {
        return lost.stream().noneMatch(holdsMetadataLog)
                && directories.stream().anyMatch(directory -> directory.isOnline() && !lost.contains(directory));
    }

    private void offline(LogDirectory directory, IOException cause) {
        boolean othersOnline = directories.stream().anyMatch(LogDirectory::isOnline);
        if (!othersOnline || holdsMetadataLog.test(directory)) {
            // Write the markers before exiting: otherwise the next process would trust what it finds in the page cache.
            marker.mark(directories, () -> fatal.accept(fatalMessage(directory, cause, othersOnline)));
            return;
        }
        marker.mark(List.of(directory), () -> {});
        LOG.error(
                "The log directory {} failed and is offline: {}. Its replicas are offline; the other"
                        + " directories stay online. Check the disk and restart the broker: the replicas then catch"
                        + " up. If the disk is lost, replace it with an empty one and run kafka-storage.sh format"
                        + " --ignore-formatted, or remove it from log.dirs.",
                directory,
                cause.getMessage(),
                cause);
        reported.add(directory);
        listeners.forEach(listener -> listener.accept(directory));
    }

    /** Whether heartbeats name it as offline. They never name one whose failure ends the process. */
    boolean isReported(LogDirectory directory) {
        return reported.contains(directory);
    }

    private static String fatalMessage(LogDirectory directory, IOException cause, boolean othersOnline) {
        return "The disk failed: "
                + cause.getMessage()
                + ". Data that was not fsynced cannot be trusted"
                + (othersOnline
                        ? ", and " + directory + " holds the metadata log"
                        : ", and no other directory of log.dirs is online")
                + "; check the disk and restart the broker.";
    }
}
