package io.odradek.it.differential.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The configuration keys that docs/operate/security.md lists as unsupported, for which Odradek may refuse to start. */
record DocumentedUnsupportedKeys(List<String> keys) {
    private static final String HEADING = "## Unsupported settings";
    private static final Pattern KEY = Pattern.compile("`([a-z][a-z.]+)[`=]");

    static DocumentedUnsupportedKeys read() throws IOException {
        return new DocumentedUnsupportedKeys(Files.readAllLines(Path.of("../docs/operate/security.md")).stream()
                .dropWhile(line -> !line.equals(HEADING))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| "))
                .flatMap(row -> KEY.matcher(row.split("\\|")[1]).results())
                .map(match -> match.group(1))
                .toList());
    }

    /** Whether the scenario expects Odradek to reject a listed key, and Odradek's {@code output} names that key. */
    boolean explain(Scenario scenario, String output) {
        return keys.contains(scenario.refusedKey()) && output.contains(scenario.refusedKey());
    }
}
