package io.odradek.benchmarks;

import io.odradek.it.cluster.Command;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Describes what a run measures: the commit, and whatever makes the nodes differ from a default installation. */
final class Provenance {
    private static final List<String> JVM_VARIABLES = List.of(
            "KAFKA_HEAP_OPTS", "KAFKA_JVM_PERFORMANCE_OPTS", "KAFKA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS");

    private Provenance() {}

    /** Returns the checked-out commit, with the suffix {@code -dirty} if tracked files differ from it. */
    static String commit() {
        try {
            var described = Command.of("git", "describe", "--always", "--dirty", "--abbrev=8", "--exclude=*")
                    .run();
            return described.status() == 0 ? described.out().strip() : "unknown";
        } catch (UncheckedIOException _) {
            // Git is not installed.
            return "unknown";
        }
    }

    /** Names the variables but not their values, which may contain secrets. */
    static List<String> caveats() {
        var caveats = new ArrayList<String>();
        for (String variable : JVM_VARIABLES) {
            if (!System.getenv().getOrDefault(variable, "").isBlank()) {
                caveats.add(variable + " was set, so the nodes' JVM settings were not the defaults");
            }
        }
        if (!Files.exists(Contender.SYNC.distribution().home().resolve(Path.of("libs", "server.aot")))) {
            caveats.add("Odradek ran without its AOT cache (bin/odradek-train-aot.sh), which slows its start");
        }
        return caveats;
    }
}
