package io.odradek.it.released;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Extracts the parts of a command's result that programs rely on: its exit status, and the labels on each kind of
 * output line, whether table headers, {@code Label: value} pairs or JSON keys.
 */
final class CommandAnswer {
    /** Separates the status and the labels of each line. */
    static final String LINE = " / ";

    /** Precedes the labels of a JSON line, whose order is irrelevant. */
    static final String JSON = "JSON ";

    /** A table header: two or more capitalized words and nothing else. */
    private static final Pattern HEAD =
            Pattern.compile("\\s*[#(]?[A-Z][A-Za-z-]*\\)?(\\s+[#(]?[A-Z][A-Za-z-]*\\)?)+\\s*");

    private static final Pattern LABEL = Pattern.compile("\"(\\w+)\":|(?<![\\w.-])([A-Z]\\w*):(?=\\s|$)");

    private CommandAnswer() {}

    static String of(int status, String output) {
        Set<String> lines = new LinkedHashSet<>();
        output.lines().map(CommandAnswer::labels).filter(l -> !l.isEmpty()).forEach(lines::add);
        List<String> all = new ArrayList<>(List.of(Integer.toString(status)));
        all.addAll(lines);
        return String.join(LINE, all);
    }

    private static String labels(String line) {
        if (HEAD.matcher(line).matches()) {
            return line.strip().replaceAll("\\s+", " ");
        }
        Set<String> labels = new LinkedHashSet<>();
        LABEL.matcher(line).results().forEach(m -> labels.add(m.group(1) == null ? m.group(2) : m.group(1)));
        String all = String.join(" ", labels);
        return line.contains("{\"") ? JSON + all : all;
    }
}
