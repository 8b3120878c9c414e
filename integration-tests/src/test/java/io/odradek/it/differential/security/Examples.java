package io.odradek.it.differential.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** The scenarios in {@code src/test/scenarios/security.txt}. */
final class Examples {
    private Examples() {}

    static List<Scenario> read() throws IOException {
        return Arrays.stream(Files.readString(Path.of("src/test/scenarios/security.txt"))
                        .split("\n== "))
                .skip(1)
                .map(Examples::parse)
                .toList();
    }

    private static Scenario parse(String text) {
        String[] titleAndBody = text.split("\n", 2);
        String[] title = titleAndBody[0].split(", refused for ");
        String[] files = titleAndBody[1].split("\n--\n");
        return new Scenario(
                title[0],
                files[0],
                "",
                files.length > 1 ? files[1] : "",
                "",
                title.length > 1 ? title[1] : "",
                false,
                AclGenerator.generate(new SplittableRandom(title[0].hashCode())));
    }
}
