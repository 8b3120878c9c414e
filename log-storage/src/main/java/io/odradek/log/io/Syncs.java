package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Syncs for who has a file's name, and not the file. Stateless. */
public final class Syncs {
    private Syncs() {}

    /** Makes a file durable; where it was deleted, or its folder renamed, that it is gone. */
    public static void byName(Disk disk, Path path) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            file.sync();
        } catch (NoSuchFileException gone) {
            syncAbove(disk, path);
        }
    }

    private static void syncAbove(Disk disk, Path gone) throws IOException {
        Path folder = gone.getParent();
        try {
            if (folder != null) {
                disk.syncDirectory(folder);
            }
        } catch (NoSuchFileException also) {
            if (folder != null) {
                syncAbove(disk, folder);
            }
        }
    }
}
