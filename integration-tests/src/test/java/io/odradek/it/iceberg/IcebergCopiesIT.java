package io.odradek.it.iceberg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.TableWorker;
import io.odradek.it.cluster.Tools;
import io.odradek.it.schemas.RestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * A mirror and a restored copy of a cluster with a table. {@code AlterTableTest} and {@code StoppedTableTest} cover the rules for
 * a second writer.
 */
@Soak
@ExtendWith(LogTails.class)
final class IcebergCopiesIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private static ClusterSpec spec(String name, Path bucket) {
        return TableWorker.withTables(ClusterSpec.combined(name, 1).withFastCoordinators(), bucket)
                .with("remote.log.backup.interval.ms", "1000");
    }

    private static String run(ProcessCluster cluster, String script, String... arguments) {
        return Tools.scriptsOf(cluster).command(script, arguments).run().ok();
    }

    private static void produce(ProcessCluster cluster, String topic) {
        var _ = Tools.scriptsOf(cluster)
                .consoleProducer("--topic", topic)
                .input("a\nb\n")
                .run()
                .ok();
    }

    private static void mirror(ProcessCluster source, ProcessCluster standby, Path directory) throws IOException {
        Path login =
                Files.writeString(directory.resolve("mirror.properties"), "bootstrap.servers=" + source.bootstrap());
        var _ = run(
                standby, "kafka-cluster-mirrors.sh", "--mirror", "m", "--create", "--mirror-config", login.toString());
        var _ = run(standby, "kafka-cluster-mirrors.sh", "--mirror", "m", "--start", "--topics", "t");
    }

    private static void write(ProcessCluster cluster) {
        produce(cluster, "t");
        try (var _ = TableWorker.start(cluster, Map.of(), Map.of())) {
            Await.until(
                    "the table has all records",
                    DEADLINE,
                    () -> TableWorker.isCaughtUp(cluster.admin(), Map.of("t", 1)));
        }
    }

    private static long backups(Path bucket) throws IOException {
        try (Stream<Path> files = Files.walk(bucket)) {
            return files.filter(file -> file.toString().contains("/backups/"))
                    .mapToLong(file -> file.toFile().lastModified())
                    .max()
                    .orElse(0);
        }
    }

    private static void awaitRows(ProcessCluster cluster, String topic, int count) {
        var reader = new TableReader(TableWorker.url(cluster, "iceberg.catalog"), Map.of());
        Await.until(
                "table %s of %s has %d rows".formatted(topic, cluster.name(), count),
                DEADLINE,
                () -> new RestClient(reader.url())
                        .get("/v1/namespaces/kafka/tables/" + topic)
                        .body()
                        .contains("\"total-records\":\"" + count + "\""));
        assertEquals(count, reader.rows("kafka." + topic).size());
    }

    @Test
    void theWorkersOfBothClustersGoOnWhileTheirTopicsClientsMove(@TempDir Path directory) throws Exception {
        TableReader.install("python");
        Map<String, String> table = Map.of("iceberg.mode", "key_value", "iceberg.target.lag.ms", "100");
        try (var source = ProcessCluster.start(spec("iceberg-old", directory.resolve("old")));
                var standby = ProcessCluster.start(spec("iceberg-new", directory.resolve("new")));
                var _ = TableWorker.start(source, Map.of(), Map.of());
                var _ = TableWorker.start(standby, Map.of(), Map.of())) {
            source.createTopic("t", 1, 1, table);
            source.createTopic("stays", 1, 1, table);
            produce(source, "t");
            mirror(source, standby, directory);
            var _ = run(
                    standby,
                    "kafka-configs.sh",
                    "--alter",
                    "--topic",
                    "t",
                    "--add-config",
                    "iceberg.mode=key_value,iceberg.target.lag.ms=100");
            awaitRows(standby, "t", 2);

            var _ = run(standby, "kafka-cluster-mirrors.sh", "--mirror", "m", "--reverse", "--move-clients");
            produce(standby, "t");
            produce(source, "stays");
            awaitRows(standby, "t", 4);
            awaitRows(source, "t", 4);
            awaitRows(source, "stays", 2);
        }
    }

    @Test
    void neitherWritesTheTableUntilTheRestoredOneTakesItOver(@TempDir Path directory) throws Exception {
        TableReader.install("python");
        Path bucket = directory.resolve("bucket");
        String clusterId;
        try (var source = ProcessCluster.start(spec("iceberg-source", bucket));
                var standby = ProcessCluster.start(spec("iceberg-standby", directory.resolve("other")))) {
            clusterId = source.clusterId();
            source.createTopic(
                    "t",
                    1,
                    1,
                    Map.of("iceberg.mode", "key_value", "remote.storage.enable", "true", "retention.ms", "123456789"));
            write(source);
            long writtenMs = System.currentTimeMillis();

            mirror(source, standby, directory);
            String configs = run(standby, "kafka-configs.sh", "--describe", "--topic", "t");
            assertTrue(configs.contains("123456789") && !configs.contains("iceberg."), configs);
            Await.until("a later backup", DEADLINE, () -> backups(bucket) > writtenMs + 3000);
        }
        try (var restored = ProcessCluster.laidOut(spec("iceberg-restored", bucket), Distribution.underTest())) {
            NodeProcess node = restored.node(1);
            var _ = Command.script(
                            restored.distribution(),
                            "kafka-storage.sh",
                            "restore",
                            "-c",
                            node.config().file().toString(),
                            "-t",
                            clusterId)
                    .run()
                    .ok();
            node.start();
            restored.awaitWhole();
            String state = run(restored, "kafka-iceberg.sh", "--describe");
            assertTrue(state.contains("STOPPED") && state.contains("comes from a backup"), state);
            var _ = run(restored, "kafka-iceberg.sh", "--take-over", "--topic", "t");
            write(restored);
            var reader = new TableReader(TableWorker.url(restored, "iceberg.catalog"), Map.of());
            assertEquals(
                    List.of("0:0", "0:1", "0:10000000000000", "0:10000000000001"),
                    TableReader.origins(reader.rows("kafka.t")));
        }
    }
}
