package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The bytes that this process has had read from disks and written to them, as Linux tells it. */
public record ProcessIo(long readBytes, long writtenBytes) {
    private static final Pattern COUNTS = Pattern.compile("(?m)^read_bytes: (\\d+)\\nwrite_bytes: (\\d+)");

    /** Empty where the system does not tell. */
    public static Optional<ProcessIo> now() {
        try {
            return COUNTS.matcher(Files.readString(Path.of("/proc/self/io")))
                    .results()
                    .findFirst()
                    .map(found -> new ProcessIo(Long.parseLong(found.group(1)), Long.parseLong(found.group(2))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
