package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The file {@code .kafka_cleanshutdown} of a log directory, which exists only if every log in it was closed cleanly.
 * Stateless.
 */
public final class CleanShutdownMarker {

    private static final String NAME = ".kafka_cleanshutdown";

    private CleanShutdownMarker() {}

    /** For a tool that leaves the directory as it is. */
    public static boolean exists(Disk disk, Path logDirectory) throws IOException {
        return disk.exists(logDirectory.resolve(NAME));
    }

    /** Returns whether the last shutdown was clean, and durably removes the marker. Call it before any write. */
    public static boolean take(Disk disk, Path logDirectory) throws IOException {
        Path path = logDirectory.resolve(NAME);
        if (!disk.exists(path)) {
            return false;
        }
        disk.delete(path);
        disk.syncDirectory(logDirectory);
        return true;
    }

    /** Writes the marker. Call it after every log was closed. */
    public static void leave(Disk disk, Path logDirectory, long brokerEpoch) throws IOException {
        String text = "{\"version\":0,\"brokerEpoch\":" + brokerEpoch + "}";
        WholeFile.replace(disk, logDirectory.resolve(NAME), StandardCharsets.UTF_8.encode(text));
    }
}
