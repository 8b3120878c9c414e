package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Nodes and commands honour log4j configuration files that were written for Apache Kafka. */
@ExtendWith(LogTails.class)
@SideBySide
final class LogConfigurationIT {
    private static final String OPTIONS = "KAFKA_LOG4J_OPTS";

    @TempDir
    private Path directory;

    private static ClusterSpec logging(String name, String options) {
        return ClusterSpec.combined(name, 1).withoutJvmReuse().withEnvironment(OPTIONS, options);
    }

    @Test
    void log4j1FilesApplyToNodesAndCommands() throws IOException {
        Path file = Files.writeString(directory.resolve("log4j.properties"), """
                        log4j.rootLogger=INFO, stdout
                        log4j.appender.stdout=org.apache.log4j.ConsoleAppender
                        log4j.appender.stdout.layout=org.apache.log4j.PatternLayout
                        log4j.appender.stdout.layout.ConversionPattern=as of old: %m%n
                        """);
        String options = "-Dlog4j.configuration=file:" + file;
        try (var cluster = ProcessCluster.start(logging("log4j-1", options))) {
            cluster.node(1).awaitLog("as of old: Node 1 runs");
            String output = Command.script(
                            cluster.distribution(),
                            "kafka-topics.sh",
                            "--bootstrap-server",
                            cluster.bootstrap(),
                            "--list")
                    .environment(Map.of(OPTIONS, options))
                    .run()
                    .ok();
            assertTrue(output.contains("as of old: AdminClientConfig values"), output);
        }
    }

    @Test
    void brokenFileIsReportedInOneLineAndLoggingContinues() throws IOException {
        Path file = Files.writeString(directory.resolve("log4j2.yaml"), "Configuration: [\n");
        String options = "-Dlog4j2.formatMsgNoLookups=true -Dlog4j2.configurationFile=" + file;
        try (var cluster = ProcessCluster.start(logging("log4j-broken", options))) {
            String log = cluster.node(1).awaitLog("INFO Node 1 runs");
            List<String> mentions =
                    log.lines().filter(line -> line.contains(file.toString())).toList();
            assertEquals(1, mentions.size(), log);
            assertFalse(log.contains("Exception"), log);
            Path own = cluster.node(1).config().dir().resolve("logs/server.log");
            Await.until(
                    "the same line appears in " + own,
                    Duration.ofSeconds(30),
                    () -> Files.readString(own).contains("INFO Node 1 runs"));
        }
    }

    /** The Log4Shell mitigation flag does not name a configuration file. */
    @Test
    void otherLog4jOptionsKeepTheDefaultConfiguration() throws IOException {
        try (var cluster = ProcessCluster.start(logging("log4j-option", "-Dlog4j2.formatMsgNoLookups=true"))) {
            cluster.node(1).awaitLog("INFO Node 1 runs");
        }
    }

    /** Runs the image's entry point with a stub in place of the node, which prints the options it received. */
    @Test
    void imageFindsAMountedLogConfiguration() throws IOException {
        Path image = Files.createDirectories(directory.resolve("image"));
        Files.createDirectories(image.resolve("docker"));
        try (Stream<Path> scripts = Files.list(Path.of("../deploy/docker"))) {
            for (Path script : scripts.toList()) {
                Files.copy(
                        script,
                        image.resolve("docker").resolve(script.getFileName()),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Path bin = Files.createDirectories(image.resolve("bin"));
        for (String script : List.of("kafka-storage.sh", "kafka-server-start.sh")) {
            Files.writeString(bin.resolve(script), "#!/bin/sh\necho \"$KAFKA_LOG4J_OPTS\"\n");
            assertTrue(bin.resolve(script).toFile().setExecutable(true));
        }
        Path mounted = Files.createDirectories(directory.resolve("mounted"));
        Path file = Files.writeString(mounted.resolve("log4j2.yaml"), "");
        String other = "-Dlog4j2.formatMsgNoLookups=true";
        assertTrue(start(image, mounted, other).endsWith(other + " -Dlog4j2.configurationFile=" + file + "\n"));
        String own = "-Dlog4j.configuration=file:/mine";
        assertTrue(start(image, mounted, own).endsWith(own + "\n"));
    }

    private static String start(Path image, Path mounted, String options) {
        return Command.of(image.resolve("docker/entrypoint.sh").toString())
                .environment(Map.of(
                        "ODRADEK_CONFIG_DIR",
                        image.resolve("work").toString(),
                        "KAFKA_LOG_DIRS",
                        image.resolve("data").toString(),
                        "KAFKA_MOUNTED_CONF_DIR",
                        mounted.toString(),
                        OPTIONS,
                        options))
                .run()
                .ok();
    }
}
