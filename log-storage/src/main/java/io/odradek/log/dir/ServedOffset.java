package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes a log directory's {@code .served-offset} file: the metadata log offset as of which the directory was
 * last in service. The broker reports the same offset to the controller, which can then detect a disk that was restored
 * from an older copy, such as a backup or a VM snapshot. Stateless.
 */
public final class ServedOffset {
    private static final Logger LOG = LoggerFactory.getLogger(ServedOffset.class);
    private static final String NAME = ".served-offset";

    /** A second copy, so that the directory does not look outdated if one is corrupt, or if hidden files are left behind. */
    public static final String COPY = "served-offset";

    private static final int BYTES_MAX = 100;

    private ServedOffset() {}

    /** Returns 0 if the directory has no served offset. */
    public static long read(Disk disk, Path logDirectory) throws IOException {
        return Math.max(readOne(disk, logDirectory.resolve(NAME)), readOne(disk, logDirectory.resolve(COPY)));
    }

    private static long readOne(Disk disk, Path path) throws IOException {
        Optional<ByteBuffer> bytes = WholeFile.read(disk, path, BYTES_MAX);
        if (bytes.isEmpty()) {
            return 0;
        }
        String text = StandardCharsets.UTF_8.decode(bytes.get()).toString().strip();
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            LOG.warn("Ignoring {}: expected a number, but found '{}'", path, text);
            return 0;
        }
    }

    /** Durable on return. Works on a full disk, unless the file system is copy-on-write or both files are new. */
    public static void write(Disk disk, Path logDirectory, long offset) throws IOException {
        // Padded, so that any offset covers the previous one exactly.
        String line = String.format(Locale.ROOT, "%-19d\n", offset);
        for (String name : List.of(NAME, COPY)) {
            Path path = logDirectory.resolve(name);
            try {
                WholeFile.replace(disk, path, StandardCharsets.UTF_8.encode(line));
            } catch (DiskFullException full) {
                if (disk.exists(path)) {
                    try (DiskFile file = disk.open(path, Disk.Mode.READ_WRITE)) {
                        file.write(StandardCharsets.UTF_8.encode(line), 0);
                        file.sync();
                    }
                    disk.syncDirectory(logDirectory);
                } else if (!disk.exists(logDirectory.resolve(name.equals(NAME) ? COPY : NAME))) {
                    throw full;
                }
            }
        }
    }
}
