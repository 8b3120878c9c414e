package io.odradek.it.iceberg;

import static io.odradek.it.cluster.ExternalCatalog.INSTALLED;
import static io.odradek.it.cluster.ExternalCatalog.SOURCES;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ExternalCatalog;
import io.odradek.testing.Prerequisite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the tables of a REST catalog with PyIceberg, which shares no code with the worker. */
public record TableReader(String url, Map<String, String> properties) {
    private static final Pattern ORIGIN = Pattern.compile("\"partition\":(\\d+),\"offset\":(\\d+)");

    public static void install(String... programs) {
        Command.Result result = ExternalCatalog.install(programs);
        Prerequisite.require(result.status() == 0, "the readers of Iceberg tables could not be installed: " + result);
    }

    /** As JSON. */
    List<String> rows(String table) {
        return rows(table, Path.of("."));
    }

    /** @param directory the reader's working directory */
    public List<String> rows(String table, Path directory) {
        List<String> arguments =
                new ArrayList<>(List.of(SOURCES.resolve("python/read.py").toString(), url, table));
        properties.forEach((key, value) -> arguments.add(key + "=" + value));
        return Command.of(INSTALLED.resolve("python/bin/python").toString(), arguments.toArray(String[]::new))
                .environment(Map.of("AWS_EC2_METADATA_DISABLED", "true"))
                .in(directory)
                .within(Duration.ofMinutes(3))
                .run()
                .ok()
                .lines()
                .toList();
    }

    /** Each row as {@code PARTITION:OFFSET}, sorted. */
    public static List<String> origins(List<String> rows) {
        return rows.stream()
                .map(row -> ORIGIN.matcher(row).results().findFirst().orElseThrow())
                .map(origin -> origin.group(1) + ":" + origin.group(2))
                .sorted()
                .toList();
    }
}
