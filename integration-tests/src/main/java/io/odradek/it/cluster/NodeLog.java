package io.odradek.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** What a node has logged. */
public final class NodeLog {
    private static final Pattern ERROR =
            Pattern.compile("\\b(ERROR|FATAL)\\b|^[\\w.]+(Exception|Error)\\b|OutOfMemoryError");
    private static final int ERRORS_SHOWN = 10;

    private NodeLog() {}

    /** The last lines that may tell why the node ended, each after the name of the log. */
    public static List<String> errors(Path log) {
        List<String> all = lines(log).stream()
                .filter(ERROR.asPredicate())
                .map(line -> log + ": " + line)
                .toList();
        return all.subList(Math.max(0, all.size() - ERRORS_SHOWN), all.size());
    }

    /** None where there is no log. Users' bytes may be in it, in any encoding. */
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
