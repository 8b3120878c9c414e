package io.odradek.log.dir;

import io.odradek.log.io.CaseSensitiveDisk;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Detects formatted log directories on file systems that ignore case. Stateless. */
public final class LogDirCase {
    private LogDirCase() {}

    /**
     * Returns a disk on which all {@code logDirs} are case-sensitive: {@code disk} itself if they are already. A directory
     * that cannot be probed fails on that disk, because topics whose names differ only in case might share its files.
     */
    public static Disk caseSensitive(Disk disk, List<Path> logDirs) {
        List<Path> folding = new ArrayList<>();
        Disk guarded = disk;
        for (Path directory : logDirs) {
            try {
                if (ignoresCase(disk, directory)) {
                    folding.add(directory);
                }
            } catch (IOException e) {
                guarded = new FailedDirectoryDisk(
                        guarded, directory, new IOException("Failed to read the directory " + directory + ": " + e, e));
            }
        }
        return folding.isEmpty() ? guarded : new CaseSensitiveDisk(guarded, folding);
    }

    private static boolean ignoresCase(Disk disk, Path directory) throws IOException {
        Path probe = directory.resolve(MetaProperties.FILE_NAME.toUpperCase(Locale.ROOT));
        // A file that really has this name proves nothing. Windows compares paths without case, so compare text.
        return disk.exists(probe)
                && disk.list(directory).stream().map(Path::toString).noneMatch(probe.toString()::equals);
    }
}
