package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The bytes that this process has read from and written to storage, from Linux's /proc/self/io. */
public record ProcessIo(long readBytes, long writtenBytes) {
    private static final Pattern COUNTS = Pattern.compile("(?m)^read_bytes: (\\d+)\\nwrite_bytes: (\\d+)");

    /** Returns empty if the operating system does not provide the counters. */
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
