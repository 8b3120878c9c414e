package io.odradek.it.iceberg;

import static io.odradek.it.cluster.ExternalCatalog.INSTALLED;
import static io.odradek.it.cluster.ExternalCatalog.SOURCES;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ExternalCatalog;
import io.odradek.testing.Prerequisite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the tables of a REST catalog with PyIceberg, which shares no code with the worker. */
record TableReader(String url, Map<String, String> properties) {
    private static final Pattern ORIGIN = Pattern.compile("\"partition\":(\\d+),\"offset\":(\\d+)");

    static void install(String... programs) {
        Command.Result result = ExternalCatalog.install(programs);
        Prerequisite.require(result.status() == 0, "the readers of Iceberg tables could not be installed: " + result);
    }

    /** As JSON. */
    List<String> rows(String table) {
        List<String> arguments =
                new ArrayList<>(List.of(SOURCES.resolve("python/read.py").toString(), url, table));
        properties.forEach((key, value) -> arguments.add(key + "=" + value));
        return Command.of(INSTALLED.resolve("python/bin/python").toString(), arguments.toArray(String[]::new))
                .environment(Map.of("AWS_EC2_METADATA_DISABLED", "true"))
                .within(Duration.ofMinutes(3))
                .run()
                .ok()
                .lines()
                .toList();
    }

    /** Each row as {@code PARTITION:OFFSET}, sorted. */
    static List<String> origins(List<String> rows) {
        return rows.stream()
                .map(row -> ORIGIN.matcher(row).results().findFirst().orElseThrow())
                .map(origin -> origin.group(1) + ":" + origin.group(2))
                .sorted()
                .toList();
    }
}
