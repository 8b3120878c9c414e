package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.storage.StorageCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers a node with tiered topics from outdated metadata, and exports it. */
@SideBySide
final class TieredRecoveryIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String KEPT = "kept";
    private static final String LOST = "lost";

    private final Path root;
    private final Path bucket;

    TieredRecoveryIT(@TempDir Path root) {
        this.root = root;
        this.bucket = root.resolve("bucket");
    }

    @Test
    void theBackupsFromBeforeARecoveryAreHeld() throws Exception {
        try (var cluster = ProcessCluster.start(ClusterSpec.combined("held-backups", 1)
                .with("deleted.topic.retention.ms", "3600000")
                .with("metadata.log.dir", "{dir}/meta")
                .with("remote.log.storage.system.enable", "true")
                .with("remote.log.storage.url", bucket.toString())
                .with("remote.log.backup.interval.ms", "200"))) {
            NodeProcess node = cluster.node(1);
            cluster.createTopic(KEPT, 1, 1, Map.of("remote.storage.enable", "true"));
            Await.until("there are backups", TIMEOUT, () -> objects("complete").size() >= 2);
            node.stop(TIMEOUT);
            List<Path> before = objects("complete");

            TransferSteps.delete(node.config().dir().resolve("meta"));
            storage(0, "recover", "--config=" + node.config().file(), "--nodes=1", "--accept-loss");
            TransferSteps.start(cluster);
            Set<Path> seen = new HashSet<>();
            Await.until("four more backups are taken", TIMEOUT, () -> {
                seen.addAll(objects("complete"));
                return seen.size() >= before.size() + 4;
            });
            cluster.admin().deleteTopics(List.of(KEPT)).all().get();
            Await.until(
                    "the purge says how to erase a predecessor's copy",
                    TIMEOUT,
                    () -> Tools.of(cluster)
                            .command("kafka-topics.sh", "--purge", "--topic", KEPT)
                            .run()
                            .err()
                            .contains("backup --config server.properties --erase="));
            node.stop(TIMEOUT);
            assertTrue(objects("complete").containsAll(before));
            node.awaitLog("Backups from before a data loss are kept");
        }
    }

    @Test
    void laterManifestsAreFoundAndOnlyRecalledTopicsAreExported() throws Exception {
        try (var cluster = ProcessCluster.start(ClusterSpec.combined("tiered-recovery", 1)
                .with("metadata.log.dir", "{dir}/meta")
                .with("remote.log.storage.system.enable", "true")
                .with("remote.log.storage.url", bucket.toString())
                .with("log.remote.copy.max.age.ms", "50")
                .with("log.local.retention.ms", "0")
                .with("log.roll.ms", "50")
                .with("log.retention.check.interval.ms", "100")
                .with("log.initial.task.delay.ms", "0")
                .with("remote.log.manager.task.interval.ms", "100")
                .with("remote.log.delete.grace.ms", "0")
                .with("remote.log.backup.interval.ms", "-1"))) {
            NodeProcess node = cluster.node(1);
            Path copy = node.config().dataDir().resolve(".metadata-copy");
            for (String topic : List.of(KEPT, LOST)) {
                cluster.createTopic(topic, 1, 1, Map.of("remote.storage.enable", "true"));
                offload(cluster, topic, 0, 10);
            }
            // A change of configs makes the broker write its copy at once.
            configure(cluster, KEPT, "retention.ms", "123456789");
            Await.until("the copy is written", TIMEOUT, () -> contains(copy, "123456789"));
            byte[] outdated = Files.readAllBytes(copy);
            List<Path> oldRoots = objects(".root");

            offload(cluster, KEPT, 10, 20);
            deleteRecords(cluster, KEPT, 10);
            offload(cluster, KEPT, 20, 30);
            offload(cluster, LOST, 10, 20);
            Await.until(
                    "the old roots are swept", TIMEOUT, () -> oldRoots.stream().noneMatch(Files::exists));
            String lostId = cluster.admin()
                    .describeTopics(List.of(LOST))
                    .allTopicNames()
                    .get()
                    .values()
                    .iterator()
                    .next()
                    .topicId()
                    .toString();
            node.stop(TIMEOUT);
            assertTrue(export(node, 1, "--accept-loss").contains("kept, lost. Start Odradek and set remote.storage"));
            assertFalse(Files.exists(root.resolve("exported")));

            TransferSteps.delete(node.config().dir().resolve("meta"));
            Files.write(copy, outdated);
            for (Path object : objects(".data")) {
                if (object.toString().contains(lostId)) {
                    Files.delete(object);
                }
            }
            storage(0, "recover", "--config=" + node.config().file(), "--nodes=1");
            TransferSteps.start(cluster);

            offload(cluster, KEPT, 30, 40);
            assertEquals(values(10, 40), DrillClients.values(cluster, KEPT));
            node.awaitLog("give the records up with kafka-delete-records.sh at offset 20");
            // These are due as soon as the gap is closed, before the lost objects could be pruned from the manifest.
            write(cluster, LOST, 20, 30);
            deleteRecords(cluster, LOST, 20);
            awaitOffloaded(cluster, LOST, 30);
            assertEquals(values(20, 30), DrillClients.values(cluster, LOST));

            for (String topic : List.of(KEPT, LOST)) {
                configure(cluster, topic, "remote.storage.enable", "false");
                Await.until(
                        topic + " is recalled", TIMEOUT, () -> offset(cluster, topic, OffsetSpec.latestTiered()) < 0);
            }
            node.stop(TIMEOUT);
            export(node, 0);
            try (Stream<Path> files = Files.walk(root.resolve("exported"))) {
                List<Path> all = files.filter(Files::isRegularFile).toList();
                assertTrue(all.stream().anyMatch(file -> contains(file, "value-10")));
                assertEquals(
                        List.of(),
                        all.stream()
                                .filter(file -> file.toString().endsWith(".checkpoint"))
                                .filter(file -> contains(file, "tiered"))
                                .toList());
            }
        }
    }

    private static List<String> values(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> "value-" + i).toList();
    }

    private static void offload(ProcessCluster cluster, String topic, int from, int to) {
        write(cluster, topic, from, to);
        awaitOffloaded(cluster, topic, to);
    }

    private static void write(ProcessCluster cluster, String topic, int from, int to) {
        try (var producer = MigrationDataSet.producer(cluster.bootstrap(), Map.of())) {
            for (String value : values(from, to)) {
                var _ = producer.send(new ProducerRecord<>(topic, value));
            }
        }
    }

    /** Waits until the records below {@code to} are only in the bucket. */
    private static void awaitOffloaded(ProcessCluster cluster, String topic, int to) {
        Await.until(topic + " is offloaded", TIMEOUT, () -> offset(cluster, topic, OffsetSpec.earliestLocal()) == to);
    }

    private static long offset(ProcessCluster cluster, String topic, OffsetSpec spec) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return cluster.admin()
                .listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static void deleteRecords(ProcessCluster cluster, String topic, long before) throws Exception {
        cluster.admin()
                .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(before)))
                .all()
                .get();
    }

    private static void configure(ProcessCluster cluster, String topic, String key, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all()
                .get();
    }

    private List<Path> objects(String suffix) throws Exception {
        // A sweep may delete a file during the walk.
        return Await.value("the bucket is listed", TIMEOUT, () -> {
            try (Stream<Path> files = Files.walk(bucket)) {
                return Optional.of(
                        files.filter(file -> file.toString().endsWith(suffix)).toList());
            } catch (UncheckedIOException _) {
                return Optional.empty();
            }
        });
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException _) {
            return false;
        }
    }

    private String export(NodeProcess node, int status, String... more) throws IOException {
        Path config = Files.writeString(root.resolve("apache.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=CONTROLLER://127.0.0.1:9093
                controller.listener.names=CONTROLLER
                log.dirs=%s
                """.formatted(root.resolve("exported")));
        return storage(
                status,
                Stream.concat(
                                Stream.of(
                                        "export",
                                        "--copy",
                                        "--from=" + node.config().file(),
                                        "--config=" + config),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    private static String storage(int status, String... arguments) {
        var output = new StringWriter();
        var out = new PrintWriter(output);
        assertEquals(status, Launcher.run(new StorageCommand(), out, out, arguments), output::toString);
        return output.toString();
    }
}
