package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The logs that this process has closed before their segments had all journaled bytes. Until each is recovered or deleted, no
 * entry may be overwritten. Thread-safe.
 */
final class ClosedLogs {
    private final Disk disk;
    private final Set<Path> directories = ConcurrentHashMap.newKeySet();

    ClosedLogs(Disk disk) {
        this.disk = disk;
    }

    void add(Path log) {
        directories.add(log);
    }

    void remove(Path log) {
        directories.remove(log);
    }

    boolean contains(Path log) {
        return directories.contains(log);
    }

    /** Blocks. */
    boolean needEntries() throws IOException {
        for (Path log : Set.copyOf(directories)) {
            if (!disk.exists(log)) {
                directories.remove(log);
            }
        }
        return !directories.isEmpty();
    }
}
