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

    private static void write(ProcessCluster cluster) {
        var _ = Tools.scriptsOf(cluster)
                .consoleProducer("--topic", "t")
                .input("a\nb\n")
                .run()
                .ok();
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

            Path login = Files.writeString(
                    directory.resolve("mirror.properties"), "bootstrap.servers=" + source.bootstrap());
            var _ = run(
                    standby,
                    "kafka-cluster-mirrors.sh",
                    "--mirror",
                    "m",
                    "--create",
                    "--mirror-config",
                    login.toString());
            var _ = run(standby, "kafka-cluster-mirrors.sh", "--mirror", "m", "--start", "--topics", "t");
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
            assertEquals(List.of("0:0", "0:1", "0:2", "0:3"), TableReader.origins(reader.rows("kafka.t")));
        }
    }
}
