package io.odradek.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads a node's log file. */
public final class NodeLog {
    private static final Pattern ERROR =
            Pattern.compile("\\b(ERROR|FATAL)\\b|^[\\w.]+(Exception|Error)\\b|OutOfMemoryError");
    private static final int ERRORS_SHOWN = 10;

    private NodeLog() {}

    /** The last error lines, which may explain why the node exited, each prefixed with the log's path. */
    public static List<String> errors(Path log) {
        List<String> all = lines(log).stream()
                .filter(ERROR.asPredicate())
                .map(line -> log + ": " + line)
                .toList();
        return all.subList(Math.max(0, all.size() - ERRORS_SHOWN), all.size());
    }

    /**
     * Returns no lines if the file does not exist. Reads ISO-8859-1, because the log may contain arbitrary client
     * bytes.
     */
    static List<String> lines(Path log) {
        if (!Files.isRegularFile(log)) {
            return List.of();
        }
        try {
            return Files.readAllLines(log, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + log, e);
        }
    }
}
