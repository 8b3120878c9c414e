package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Syncs for who has a file's name, and not the file. Stateless. */
public final class Fsync {
    private Fsync() {}

    /** Makes a file durable; where it was deleted, or its folder renamed, that it is gone. */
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
