package io.odradek.it.schemas;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command in a {@code console} block of the manual, and the output below it, in which an ellipsis stands for any text
 * within a line. A command continues after a backslash at the end of a line, and within single quotes.
 */
record ManualExample(String page, String command, String output) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\n(.*?)^```");

    static List<ManualExample> of(String page) throws IOException {
        List<ManualExample> examples = new ArrayList<>();
        for (var block : BLOCK.matcher(Files.readString(Path.of("../docs/use", page)))
                .results()
                .toList()) {
            for (String example : block.group(1).split("(?m)^\\$ ")) {
                if (!example.isEmpty()) {
                    int end = endOfCommand(example);
                    examples.add(new ManualExample(
                            page,
                            example.substring(0, end),
                            example.substring(end).strip()));
                }
            }
        }
        return examples;
    }

    boolean accepts(String actual) {
        String pattern = Stream.of(output.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        return actual.strip().matches(pattern);
    }

    private static int endOfCommand(String example) {
        boolean quoted = false;
        for (int i = 0; i < example.length(); i++) {
            char c = example.charAt(i);
            if (c == '\'') {
                quoted = !quoted;
            } else if (c == '\\' && !quoted) {
                i++;
            } else if (c == '\n' && !quoted) {
                return i;
            }
        }
        throw new IllegalArgumentException("The command does not end: " + example);
    }
}
