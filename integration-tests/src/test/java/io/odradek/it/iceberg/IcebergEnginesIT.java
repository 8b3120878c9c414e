package io.odradek.it.iceberg;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.LogTails;
import io.odradek.it.Soak;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ExternalCatalog;
import io.odradek.it.cluster.MinioServer;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.TableWorker;
import io.odradek.testing.Prerequisite;
import io.odradek.testing.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables in MinIO, in both kinds of catalog, read by Spark and PyIceberg. {@link IcebergIT} covers the same in a directory. */
@Soak
@ExtendWith(LogTails.class)
final class IcebergEnginesIT {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sparkAndPyIcebergReadWhatTheWorkersWrote(boolean external, @TempDir Path directory) throws Exception {
        Prerequisite.require(MinioServer.isInstalled(), MinioServer.NOT_INSTALLED);
        TableReader.install("python", "spark", "catalog");
        try (var minio = MinioServer.start(directory.resolve("minio"));
                var catalog = external ? ExternalCatalog.start(minio, directory) : null;
                var cluster = ProcessCluster.start(TableWorker.withTables(
                        minio.configure(ClusterSpec.combined("iceberg-engines-" + external, 1)
                                .withFastCoordinators()),
                        directory))) {
            // The embedded catalog tells its readers the endpoint and the region.
            Map<String, String> s3 = catalog != null
                    ? catalog.s3()
                    : Map.of(
                            "s3.access-key-id", MinioServer.ACCESS_KEY, "s3.secret-access-key", MinioServer.SECRET_KEY);
            String url = catalog != null ? catalog.url() : TableWorker.url(cluster, "iceberg.catalog");
            try (var chaos = new WorkerChaos(
                    cluster, catalog != null ? catalog.writerSettings() : minio.brokerProperties(), Seeds.first())) {
                chaos.run(Integer.getInteger("iceberg.faults", 12));
                String replay = "Replay: ./test integration-tests IcebergEnginesIT -Dodradek.seed=" + Seeds.first();
                chaos.check(new TableReader(url, s3)::rows, replay);
                chaos.check(table -> spark(url, s3, directory, "SELECT kafka FROM odradek." + table), replay);
                assertEquals(
                        List.of("{\"merged\":true}"),
                        spark(url, s3, directory, "SELECT count(*) < 40 AS merged FROM odradek.kafka.events.files"));
            }
        }
    }

    private static List<String> spark(String url, Map<String, String> s3, Path directory, String statement) {
        String catalog = "-Dspark.sql.catalog.odradek";
        List<String> line = new ArrayList<>(List.of(
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "-Dspark.ui.enabled=false",
                "-Dspark.driver.host=127.0.0.1",
                "-Dspark.sql.warehouse.dir=" + directory,
                catalog + "=org.apache.iceberg.spark.SparkCatalog",
                catalog + ".type=rest",
                catalog + ".uri=" + url));
        s3.forEach((key, value) -> line.add(catalog + "." + key + "=" + value));
        line.addAll(List.of(
                "-cp",
                ExternalCatalog.INSTALLED + "/spark/*",
                ExternalCatalog.SOURCES + "/spark/SparkSql.java",
                statement));
        return Command.of(Command.currentJava(), line.toArray(String[]::new))
                .environment(Map.of("AWS_EC2_METADATA_DISABLED", "true", "SPARK_LOCAL_IP", "127.0.0.1"))
                .within(Duration.ofMinutes(5))
                .run()
                .ok()
                .lines()
                .filter(each -> each.startsWith("row "))
                .map(each -> each.substring("row ".length()))
                .toList();
    }
}
