package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import io.odradek.log.dir.RecoveryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image's entry point, without a container, restores a new node from the bucket instead of formatting it. */
@SideBySide
final class ImageRestoreIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String STARTED = "Kafka Server started";

    private final int ports = Ports.freeTen();
    private final Path image;

    ImageRestoreIT(@TempDir Path image) throws IOException {
        this.image = image;
        Command.of("cp", "-r", "../deploy/docker", image.toString()).run().ok();
        Files.createSymbolicLink(
                image.resolve("bin"), Distribution.underTest().home().resolve("bin"));
    }

    /** Returns once the node has started or the entry point has exited. */
    private BackgroundProcess run(String volume, String restore) {
        Map<String, String> variables = Map.of(
                "KAFKA_LISTENERS",
                "PLAINTEXT://127.0.0.1:%d1,CONTROLLER://127.0.0.1:%d0".formatted(ports, ports),
                "KAFKA_LOG_DIRS",
                image.resolve(volume).toString(),
                "KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE",
                "true",
                "KAFKA_REMOTE_LOG_STORAGE_URL",
                image.resolve("bucket").toString(),
                "ODRADEK_CONFIG_DIR",
                image.resolve("work").toString(),
                "ODRADEK_RESTORE",
                restore);
        var node = BackgroundProcess.start(
                List.of(image.resolve("docker/entrypoint.sh").toString()),
                image,
                variables,
                image.resolve("console.log"));
        Await.until(
                "the node to start or exit",
                TIMEOUT,
                () -> !node.isAlive() || node.output().contains(STARTED));
        return node;
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + ports + "1"));
    }

    private boolean hasBackup() {
        return !Command.of("find", image.resolve("bucket").toString(), "-name", "complete")
                .run()
                .out()
                .isBlank();
    }

    private void assertStopsWith(String expected, String restore) {
        try (var node = run("new", restore)) {
            assertFalse(node.isAlive(), node::output);
            assertTrue(node.output().contains(expected), node::output);
            assertFalse(Files.exists(image.resolve("new/meta.properties")));
        }
    }

    @Test
    void aNewNodeIsRestoredAndNeverStartsEmpty() throws Exception {
        try (var _ = run("old", "");
                Admin admin = admin()) {
            var topic = new NewTopic("events", 1, (short) 1).configs(Map.of("remote.storage.enable", "true"));
            admin.createTopics(List.of(topic)).all().get();
            Await.until("a backup is published", TIMEOUT, this::hasBackup);
        }
        assertStopsWith("has no backup 1;", "--backup=1");
        assertStopsWith("complete", "--list");

        // What an interrupted restore leaves.
        Files.createDirectories(image.resolve("new"));
        Files.copy(image.resolve("old/meta.properties"), image.resolve("new/meta.properties"));
        Files.createFile(image.resolve("new").resolve(RecoveryFiles.RESTORE_UNFINISHED));
        for (boolean first : List.of(true, false)) {
            try (var node = run("new", "--take-over --force");
                    Admin admin = admin()) {
                assertTrue(node.isAlive(), node::output);
                assertEquals(first, node.output().contains("is restored"), node::output);
                assertEquals(Set.of("events"), admin.listTopics().names().get());
            }
        }
    }
}
