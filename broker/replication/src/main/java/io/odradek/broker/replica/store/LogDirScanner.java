package io.odradek.broker.replica.store;

import io.odradek.broker.config.ConfiguredLogDirs;
import io.odradek.log.dir.ReplicaSwap;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scans the log directories at startup, and completes replica moves that a crash interrupted. */
public final class LogDirScanner {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirScanner.class);

    private LogDirScanner() {}

    /**
     * Blocks; call before anything else uses the directories.
     *
     * @param dirs an unreadable directory is skipped, provided that another is usable
     */
    public static List<LogDirectory> scan(Disk disk, ConfiguredLogDirs dirs, Executor io) throws IOException {
        Map<Path, List<Path>> listings = list(disk, dirs);
        if (listings.values().stream().flatMap(List::stream).anyMatch(LogDirScanner::mayBeMoving)) {
            recoverSwaps(disk, List.copyOf(listings.keySet()));
            listings.clear();
        }
        List<LogDirectory> directories = new ArrayList<>();
        @Nullable IOException failure = null;
        for (Map.Entry<Path, UUID> dir : dirs.usable().entrySet()) {
            try {
                @Nullable List<Path> listed = listings.remove(dir.getKey());
                List<Path> entries = listed == null ? disk.list(dir.getKey()) : listed;
                directories.add(LogDirectory.scan(disk, dir.getKey(), dir.getValue(), entries, io));
            } catch (IOException e) {
                if (dirs.metadataDir().filter(dir.getKey()::equals).isPresent()) {
                    throw e;
                }
                failure = e;
                LOG.error(
                        "The log directory {} cannot be read and is offline, and so are its replicas: {}."
                                + " Check the disk and restart the broker.",
                        dir.getKey(),
                        e.getMessage());
            }
        }
        if (directories.isEmpty() && failure != null) {
            throw failure;
        }
        return directories;
    }

    /** Omits an unreadable directory, so that it does not prevent the recovery of the others. */
    private static Map<Path, List<Path>> list(Disk disk, ConfiguredLogDirs dirs) {
        Map<Path, List<Path>> listings = new LinkedHashMap<>();
        for (Path path : dirs.usable().keySet()) {
            try {
                listings.put(path, disk.list(path));
            } catch (IOException e) {
                LOG.warn("Failed to list {}: {}", path, e.getMessage());
            }
        }
        return listings;
    }

    private static boolean mayBeMoving(Path entry) {
        return entry.toString().endsWith(ReplicaSwap.MOVED);
    }

    private static void recoverSwaps(Disk disk, List<Path> readable) {
        try {
            ReplicaSwap.recover(disk, readable);
        } catch (IOException e) {
            LOG.error("Failed to complete an interrupted move between log directories; retrying at the next start.", e);
        }
    }
}
