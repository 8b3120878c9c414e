package io.odradek.it;

import io.odradek.it.cluster.Command;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@link OldClient} on a kafka-clients version that predates message format v2. */
public final class OldClients {
    private OldClients() {}

    /** Returns the lines that {@link OldClient} prints. */
    public static List<String> run(String version, String... args) {
        Path libs = Path.of(System.getProperty("it.oldClients"));
        Path tests = Path.of(OldClient.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath());
        List<String> classPath = new ArrayList<>();
        classPath.add(libs.resolve("kafka-clients-" + version + ".jar").toString());
        File[] all = libs.toFile().listFiles();
        if (all == null) {
            throw new IllegalStateException(libs + " is missing; run mvn package");
        }
        String otherLz4 = version.startsWith("0.10") ? "lz4-1.2" : "lz4-1.3";
        Stream.of(all)
                .filter(jar -> !jar.getName().startsWith("kafka-clients"))
                .filter(jar -> !jar.getName().startsWith(otherLz4))
                .forEach(jar -> classPath.add(jar.toString()));
        classPath.add(tests.toString());
        return Command.isolated(classPath, OldClient.class.getName(), args)
                .within(Duration.ofSeconds(90))
                .run()
                .ok()
                .lines()
                .toList();
    }
}
