package io.odradek.it.differential.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The keys in the first column of the table of refused settings in docs/security.md. */
record DocumentedUnsupportedKeys(List<String> keys) {
    private static final String HEADING = "## What Apache Kafka has, and Odradek has not";
    private static final Pattern KEY = Pattern.compile("`([a-z][a-z.]+)[`=]");

    static DocumentedUnsupportedKeys read() throws IOException {
        return new DocumentedUnsupportedKeys(Files.readAllLines(Path.of("../docs/security.md")).stream()
                .dropWhile(line -> !line.equals(HEADING))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| "))
                .flatMap(row -> KEY.matcher(row.split("\\|")[1]).results())
                .map(match -> match.group(1))
                .toList());
    }

    /** Whether Odradek's last {@code output} names a listed key, and the scenario is one that expects this refusal. */
    boolean explain(Scenario scenario, String output) {
        return keys.contains(scenario.refusedKey()) && output.contains(scenario.refusedKey());
    }
}
