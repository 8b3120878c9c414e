package io.odradek.benchmarks.iceberg;

import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.ExternalCatalog;
import io.odradek.it.cluster.MinioServer;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.TableWorker;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The worker and Iceberg's Connect sink write the same JSON topic to unpartitioned tables of one external catalog in MinIO, side by
 * side. Both commit every 5 s, and the worker also stores each record's key and origin, and does its upkeep.
 */
record SinkComparison(Path directory, int records, int rounds) {
    private static final String TOPIC = "orders";
    private static final Map<String, String> ENVIRONMENT =
            Map.of("KAFKA_HEAP_OPTS", "-Xmx1g", "AWS_EC2_METADATA_DISABLED", "true");

    void run() throws Exception {
        var _ = ExternalCatalog.install("catalog", "sink").ok();
        try (var minio = MinioServer.start(directory.resolve("minio"));
                var catalog = ExternalCatalog.start(minio, directory);
                var cluster = IcebergBenchmark.cluster("iceberg-sink", directory);
                var orders = new Orders(cluster);
                var http = HttpClient.newHttpClient()) {
            Map<String, String> configs = new HashMap<>(orders.register(Orders.Format.JSON));
            configs.putAll(Map.of("iceberg.target.lag.ms", "5000", "iceberg.partition.spec", "()"));
            cluster.createTopic(TOPIC, 4, 1, configs);
            var tables = new CatalogWatch(http, catalog.url());
            try (var worker = TableWorker.start(cluster, catalog.writerSettings(), ENVIRONMENT);
                    var sink = sink(cluster, catalog)) {
                Map<String, BackgroundProcess> writers = new TreeMap<>(Map.of(TOPIC, worker.process(), "sink", sink));
                // The first round warms both up.
                for (int round = 0; round <= rounds; round++) {
                    Map<String, Double> before = new HashMap<>();
                    writers.forEach((table, process) -> before.put(table, IcebergBenchmark.cpuSeconds(process)));
                    for (long id = (long) round * records; id < (round + 1L) * records; id++) {
                        orders.send(TOPIC, Orders.Format.JSON, id);
                    }
                    orders.flush();
                    Map<String, Double> rates = new HashMap<>();
                    for (var writer : writers.entrySet()) {
                        tables.await(writer.getKey(), (round + 1L) * records, writer.getValue());
                    }
                    writers.forEach((table, process) -> rates.put(
                            table, records / (IcebergBenchmark.cpuSeconds(process) - before.getOrDefault(table, 0.0))));
                    double own = rates.getOrDefault(TOPIC, 0.0);
                    double other = rates.getOrDefault("sink", 0.0);
                    System.out.printf(
                            "%s: records per CPU second: worker %,.0f, sink %,.0f, ratio %.2f%n",
                            round == 0 ? "start and warm-up" : "round " + round, own, other, own / other);
                }
            }
        }
    }

    private BackgroundProcess sink(ProcessCluster cluster, ExternalCatalog catalog) throws Exception {
        cluster.createTopic("control-iceberg", 1, 1, Map.of());
        Path plugins = Files.createDirectories(directory.resolve("plugins"));
        Files.createSymbolicLink(plugins.resolve("sink"), ExternalCatalog.INSTALLED.resolve("sink"));
        String converter = "org.apache.kafka.connect.json.JsonConverter";
        Path worker = write(
                "connect.properties",
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "listeners",
                        "http://127.0.0.1:" + Ports.free(),
                        "plugin.path",
                        plugins.toString(),
                        "offset.storage.file.filename",
                        directory.resolve("offsets").toString(),
                        // An idle task answers the sink's coordinator only this often.
                        "offset.flush.interval.ms",
                        "1000",
                        "key.converter",
                        "org.apache.kafka.connect.converters.ByteArrayConverter",
                        "value.converter",
                        converter,
                        "value.converter.schemas.enable",
                        "false"));
        Map<String, String> connector = new HashMap<>(catalog.writerSettings());
        connector.putAll(Map.of(
                "name", "sink",
                "connector.class", "org.apache.iceberg.connect.IcebergSinkConnector",
                "topics", TOPIC,
                "iceberg.catalog.type", "rest",
                "iceberg.tables", "kafka.sink",
                "iceberg.tables.auto-create-enabled", "true",
                "iceberg.control.commit.interval-ms", "5000",
                "iceberg.kafka.bootstrap.servers", cluster.bootstrap(),
                "iceberg.kafka.auto.offset.reset", "earliest"));
        Map<String, String> environment = new HashMap<>(ENVIRONMENT);
        environment.put("LOG_DIR", directory.toString());
        return BackgroundProcess.start(
                List.of(
                        cluster.distribution().script("connect-standalone.sh").toString(),
                        worker.toString(),
                        write("sink.properties", connector).toString()),
                directory,
                environment,
                directory.resolve("connect.out"));
    }

    private Path write(String name, Map<String, String> properties) throws IOException {
        return Files.write(
                directory.resolve(name),
                properties.entrySet().stream().map(Object::toString).toList());
    }
}
