package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A sequence of shell commands and the expected end of each command's output. The first file in {@code as-printed}
 * describes the file format.
 */
record ShellTranscript(List<Step> steps) {
    private static final String EXIT_MARKER = "----- ended with ";
    private static final Pattern CONSOLE_BLOCK = Pattern.compile("(?ms)^```\\w*\n(.*?)^```");

    /**
     * @param expectedTail the expected last lines; empty if only the exit status matters
     */
    record Step(String command, List<String> expectedTail) {
        private void check(String output, int status) {
            assertEquals(0, status, () -> this + " printed\n" + output);
            List<String> lines = output.strip().lines().toList();
            boolean matches = lines.size() >= expectedTail.size();
            for (int i = 1; matches && i <= expectedTail.size(); i++) {
                matches = matches(expectedTail.get(expectedTail.size() - i), lines.get(lines.size() - i));
            }
            assertTrue(matches, () -> this + " printed\n" + output);
        }

        private static boolean matches(String expected, String line) {
            String pattern = Arrays.stream(expected.split("\\.\\.\\.", -1))
                    .map(Pattern::quote)
                    .collect(Collectors.joining(".*"));
            return Pattern.matches(pattern, line.strip());
        }
    }

    /**
     * @param file a transcript, or a page of the manual with transcripts in all its code blocks
     * @param substitutions replaces the values that differ in this test run, such as ports
     */
    static ShellTranscript read(Path file, UnaryOperator<String> substitutions) throws IOException {
        List<Step> steps = new ArrayList<>();
        String text = Files.readString(file);
        if (file.toString().endsWith(".md")) {
            text = CONSOLE_BLOCK
                    .matcher(text)
                    .results()
                    .map(block -> block.group(1))
                    .collect(Collectors.joining());
        }
        for (String line : substitutions.apply(text).lines().toList()) {
            if (line.startsWith("$ ")) {
                steps.add(new Step(line.substring(2), new ArrayList<>()));
            } else if (!line.startsWith("#")) {
                steps.getLast().expectedTail().add(line);
            }
        }
        return new ShellTranscript(steps);
    }

    /** Runs all commands in one shell, which owns any background jobs. */
    String script() {
        return steps.stream()
                .map(step -> step.command() + "\necho \"\n" + EXIT_MARKER + "$?\"\n")
                .collect(Collectors.joining("", "exec 2>&1\n", ""));
    }

    void check(String output) {
        String rest = output;
        for (Step step : steps) {
            int end = rest.indexOf(EXIT_MARKER);
            String printed = rest;
            assertTrue(end >= 0, () -> step + " did not finish:\n" + printed);
            int status = rest.charAt(end + EXIT_MARKER.length()) - '0';
            step.check(rest.substring(0, end), status);
            rest = rest.substring(rest.indexOf('\n', end) + 1);
        }
    }
}
