package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;

/** Empty files that hold an offset in their names, so that a full disk still accepts a change. */
final class MarkerFiles {
    private MarkerFiles() {}

    /** Renames {@code from}, or creates {@code to} if there is nothing to rename. The caller syncs the directory. */
    static void move(Disk disk, Path from, Path to) throws IOException {
        if (disk.exists(from)) {
            disk.rename(from, to);
        } else {
            disk.open(to, Disk.Mode.CREATE).close();
        }
    }
}
