package io.odradek.tools.log;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the problems that kafka-dump-log finds. Unreadable data is reported immediately, and mismatches in lists at
 * the end.
 */
final class DumpProblems {

    /** The kinds of mismatch, in output order. */
    enum Kind {
        OFFSET("Mismatches in :"),
        TIME("Found timestamp mismatch in :"),
        TIME_ORDER("Found out of order timestamp in :"),
        GAP("Non-consecutive offsets in ");

        private final String title;

        Kind(String title) {
            this.title = title;
        }
    }

    private final PrintWriter out;
    private final PrintWriter err;
    private final Map<Kind, Map<Path, List<String>>> lists = new EnumMap<>(Kind.class);
    private boolean unreadable;

    DumpProblems(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    void reportUnreadable(Path file, String message) {
        out.flush();
        err.printf("%s: %s%n", file, message);
        unreadable = true;
    }

    void add(Kind kind, Path file, String line) {
        List<String> lines = lists.computeIfAbsent(kind, _ -> new LinkedHashMap<>())
                .computeIfAbsent(file.toAbsolutePath(), _ -> new ArrayList<>());
        lines.add(kind == Kind.OFFSET ? 0 : lines.size(), "  " + line);
    }

    /** Prints to standard error, with offset index mismatches in reverse order, as Apache Kafka's command does. */
    void printLists() {
        out.flush();
        lists.forEach((kind, files) -> files.forEach((file, lines) -> {
            err.println(kind.title + file);
            lines.forEach(err::println);
        }));
    }

    int status() {
        return unreadable ? 1 : 0;
    }
}
