package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What other users of a node's machine can read. */
@ExtendWith(LogTails.class)
@SideBySide
final class FilePermissionsIT {
    private static final String PASSWORD = "the-password-of-the-mirror";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String RECORD = "a-record-of-a-customer";
    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void secretsAreTheOwnersAloneAndRecordsAreClosedToOthers(@TempDir Path directory) throws Exception {
        Path bucket = directory.resolve("bucket");
        var spec = ClusterSpec.combined("file-permissions", 1)
                .with("remote.log.storage.system.enable", "true")
                .with("remote.log.storage.url", bucket.toString())
                .with("remote.log.manager.task.interval.ms", "100")
                .with("log.remote.copy.max.age.ms", "100");
        try (var source = ProcessCluster.start(sourceSpec());
                var cluster = ProcessCluster.start(spec)) {
            Path mirror = Files.writeString(directory.resolve("mirror.properties"), """
                    bootstrap.servers=127.0.0.1:%d
                    security.protocol=SASL_PLAINTEXT
                    sasl.mechanism=PLAIN
                    sasl.jaas.config=%s username="admin" password="%s";
                    """.formatted(
                            source.node(1).config().kafkaPort() + 1, PLAIN, PASSWORD));
            Tools tools = Tools.scriptsOf(cluster);
            tools.command("kafka-cluster-mirrors.sh", "--mirror", "m", "--create", "--mirror-config=" + mirror)
                    .run()
                    .ok();
            cluster.createTopic("orders", 1, 1, Map.of("remote.storage.enable", "true"));
            tools.command("kafka-console-producer.sh", "--topic", "orders")
                    .input(RECORD + "\n")
                    .run()
                    .ok();
            Await.until(
                    "the record is uploaded",
                    SOON,
                    () -> !filesWith(RECORD, bucket).isEmpty());
            NodeProcess node = cluster.node(1);
            Path data = node.config().dataDir();
            node.stop(SOON);
            assertEquals(
                    "",
                    Command.of("find", "" + data, "" + bucket, "-perm", "/007")
                            .run()
                            .ok());
            assertPasswordIsPrivate(data);

            // As an earlier release, or a copy, leaves them.
            Command.of("chmod", "-R", "go+rX", "" + data, "" + bucket).run().ok();
            node.start();
            cluster.awaitWhole();
            Await.until("the bucket is closed", SOON, () -> mode(bucket).endsWith("---"));
            node.stop(SOON);
            assertEquals("rwxr-x---", mode(data));
            assertPasswordIsPrivate(data);
        }
    }

    private static ClusterSpec sourceSpec() {
        String listeners = "PLAINTEXT://127.0.0.1:{port},SASL://127.0.0.1:{port+1}";
        return ClusterSpec.combined("file-permissions-source", 1)
                .with("listeners", listeners + ",CONTROLLER://127.0.0.1:{controller}")
                .with("advertised.listeners", listeners)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SASL_PLAINTEXT")
                .with("listener.name.sasl.sasl.enabled.mechanisms", "PLAIN")
                .with("listener.name.sasl.plain.sasl.jaas.config", PLAIN + " user_admin=\"" + PASSWORD + "\";");
    }

    private static void assertPasswordIsPrivate(Path data) throws IOException {
        List<Path> files = filesWith(PASSWORD, data);
        assertFalse(files.isEmpty());
        for (Path file : files) {
            assertEquals("rw-------", mode(file), file::toString);
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static List<Path> filesWith(String text, Path directory) {
        return Command.of("grep", "-rlF", text, directory.toString())
                .run()
                .out()
                .lines()
                .map(Path::of)
                .toList();
    }
}
