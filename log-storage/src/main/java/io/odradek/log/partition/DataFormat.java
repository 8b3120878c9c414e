package io.odradek.log.partition;

import io.odradek.log.dir.StateSector;
import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import io.odradek.log.journal.Journal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The version of a log directory's files, stored in {@link FormatMigration#FORMAT_FILE}. A release refuses a higher one than it
 * knows. All methods block.
 */
public final class DataFormat {
    /** That of 0.4.0. */
    public static final int BASE = 4;

    /** The journal has a visible name. */
    public static final int LATEST = 5;

    private static final String KEY = "format";

    private DataFormat() {}

    /** {@link #BASE} if the file is missing or corrupt. */
    static long read(Disk disk, Path directory) throws IOException {
        return StateSector.read(disk, directory.resolve(FormatMigration.FORMAT_FILE))
                .orElse(Map.of())
                .getOrDefault(KEY, (long) BASE);
    }

    static void write(Disk disk, Path directory, long format) throws IOException {
        WholeFile.replace(
                disk, directory.resolve(FormatMigration.FORMAT_FILE), StateSector.encode(Map.of(KEY, format)));
    }

    /**
     * Raises the format of a directory, which may be in use. The stored number is never below what the files need. A directory whose
     * conversion to {@link #BASE} is incomplete is not raised.
     */
    public static void raise(Disk disk, Path directory, Journal journal) throws IOException {
        boolean converted = disk.exists(directory.resolve(FormatMigration.FORMAT_FILE));
        if (converted && read(disk, directory) < LATEST) {
            write(disk, directory, LATEST);
        }
        journal.setVisible(converted);
    }
}
