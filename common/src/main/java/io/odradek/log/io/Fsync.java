package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Fsyncs a file by its path, for callers that do not have it open. Stateless. */
public final class Fsync {
    private Fsync() {}

    /** Fsyncs the file. If it was deleted or its directory was renamed, makes that change durable instead. */
    public static void byPath(Disk disk, Path path) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            file.sync();
        } catch (NoSuchFileException missing) {
            syncNearestAncestor(disk, path);
        }
    }

    private static void syncNearestAncestor(Disk disk, Path missing) throws IOException {
        Path directory = missing.getParent();
        try {
            if (directory != null) {
                disk.syncDirectory(directory);
            }
        } catch (NoSuchFileException also) {
            if (directory != null) {
                syncNearestAncestor(disk, directory);
            }
        }
    }
}
