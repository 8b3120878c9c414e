package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The life cycle of the schema modules in a node. */
@ExtendWith(LogTails.class)
@SideBySide
final class SchemaNodeIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Pattern SCHEMA_CLASS =
            Pattern.compile(" (io\\.odradek\\.schemas|org\\.eclipse\\.jetty|org\\.apache\\.avro|com\\.fasterxml)\\.");

    private static ClusterSpec oneNode(String name) {
        return ClusterSpec.combined(name, 1)
                .withoutJvmReuse()
                .with("offsets.topic.replication.factor", "1")
                .with("metrics.listener", "127.0.0.1:{port+7}");
    }

    @Test
    void nothingIsLoadedUntilARecordMustBeValidated(@TempDir Path directory) throws Exception {
        Path classes = directory.resolve("classes.log");
        var spec = oneNode("schemas-off").withEnvironment("KAFKA_GC_LOG_OPTS", "-Xlog:class+load:file=" + classes);
        try (var cluster = ProcessCluster.start(spec);
                var producer = producer(cluster)) {
            cluster.createTopic("plain", 1, 1, Map.of());
            cluster.createTopic("checked", 1, 1, Map.of("confluent.value.schema.validation", "true"));
            producer.send(new ProducerRecord<>("plain", "tea")).get();
            RestClient monitoring = monitoring(cluster);
            assertContains(monitoring.get("/metrics").body(), "odradek_schema_registry_unavailable 0");
            assertEquals(200, monitoring.get("/health/schemas-ready").status());
            assertContains(Files.readString(classes), " io.odradek.broker.app.Node ");
            assertEquals(
                    List.of(),
                    Files.readAllLines(classes).stream()
                            .filter(line -> SCHEMA_CLASS.matcher(line).find() || line.contains("/libs/schemas/"))
                            .toList());

            var refusal = assertThrows(
                    ExecutionException.class,
                    () -> producer.send(new ProducerRecord<>("checked", "tea")).get());
            assertInstanceOf(InvalidRecordException.class, refusal.getCause());
            assertContains(Files.readString(classes), " io.odradek.schemas.registry.SchemaRegistry ");
            assertFalse(Files.readString(classes).contains(" org.eclipse.jetty.server.Server "));
            assertEquals(
                    Set.of("plain", "checked"),
                    cluster.admin().listTopics().names().get());
        }
    }

    @Test
    void aBadOrOversizedTopicIsReportedAndNeverStopsTheBroker() throws Exception {
        var spec = oneNode("schemas-faults").withEnvironment("KAFKA_HEAP_OPTS", "-Xmx96m");
        try (var schemas = SchemaCluster.start(spec)) {
            ProcessCluster cluster = schemas.cluster();
            NodeProcess node = cluster.node(1);
            RestClient registry = schemas.registry(1);
            RestClient monitoring = monitoring(cluster);
            assertEquals(1, registry.register("a", "AVRO", "\"string\""));
            assertEquals(2, registry.register("b", "JSON", "{\"type\":\"string\"}"));
            String dated =
                    "syntax = \"proto3\"; import \"google/type/date.proto\"; message A { google.type.Date d = 1; }";
            assertEquals(3, registry.register("c", "PROTOBUF", dated));
            assertEquals(404, schemas.proxy(1).get("/absent").status());
            assertContains(monitoring.get("/metrics").body(), "odradek_schema_registry_versions 3");
            Await.until(
                    "the proxy's response is counted",
                    DEADLINE,
                    () -> monitoring.get("/metrics").body().contains("{listener=\"rest-proxy\",status=\"4xx\"} 1"));

            alter(cluster, new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"), "root", "DEBUG");
            registry.bearer("open-sesame").get("/subjects").ok();
            alter(cluster, new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"), "root", "INFO");
            assertFalse(Files.readString(node.logFile()).contains("open-sesame"));

            var topic = new ConfigResource(ConfigResource.Type.TOPIC, "_schemas");
            alter(cluster, topic, "delivery.delay.ms", "1000");
            awaitHealth(monitoring, 503, "delivery.delay.ms");
            assertContains(
                    Tools.of(cluster).command("kafka-explain.sh").run().all(), "The schema registry on broker 1");
            alter(cluster, topic, "delivery.delay.ms", "0");
            awaitHealth(monitoring, 200, "schemas ready");

            floodWithMoreThanTheHeap(cluster);
            awaitHealth(monitoring, 503, "schema.registry.state.max.bytes");
            registry.get("/schemas/ids/1").ok();
            node.terminate();
            assertEquals(143, node.waitForExit(Duration.ofSeconds(30)));
            node.start();
            awaitHealth(monitoring, 503, "schema.registry.state.max.bytes");
            Await.until(
                    "the broker is ready",
                    DEADLINE,
                    () -> monitoring.get("/health/ready").status() == 200);

            cluster.admin().deleteTopics(List.of("_schemas")).all().get();
            cluster.createTopic("_schemas", 1, 1, Map.of("cleanup.policy", "compact"));
            awaitHealth(monitoring, 200, "schemas ready");
            schemas.awaitRegistry(1);
            assertEquals(10_100_001, registry.register("d", "AVRO", "\"int\""));
        }
    }

    private static void floodWithMoreThanTheHeap(ProcessCluster cluster) throws Exception {
        String text = "x".repeat(500_000);
        try (var producer = producer(cluster)) {
            for (int id = 100; id < 320; id++) {
                String key = "{\"keytype\":\"SCHEMA\",\"subject\":\"flood\",\"version\":%d,\"magic\":1}".formatted(id);
                String value = "{\"id\":%d,\"schema\":\"%s%d\"}".formatted(id, text, id);
                producer.send(new ProducerRecord<>("_schemas", key, value)).get();
            }
        }
    }

    @Test
    void aPortInUseStopsTheStart() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            var spec = oneNode("schemas-port").with("rest.proxy.listener", address);
            try (var cluster = ProcessCluster.formatted(spec, Distribution.underTest())) {
                NodeProcess node = cluster.node(1);
                node.start();
                assertEquals(1, node.waitForExit(DEADLINE));
                assertContains(
                        Files.readString(node.logFile()), "rest.proxy.listener=" + address + " cannot be opened");
            }
        }
    }

    private static KafkaProducer<String, String> producer(ProcessCluster cluster) {
        var config = cluster.client(Map.of("compression.type", "zstd", "linger.ms", "0"));
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private static RestClient monitoring(ProcessCluster cluster) {
        return new RestClient("http://" + cluster.node(1).config().properties().get("metrics.listener"));
    }

    private static void alter(ProcessCluster cluster, ConfigResource resource, String key, String value)
            throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(resource, List.of(change)))
                .all()
                .get();
    }

    private static void awaitHealth(RestClient monitoring, int status, String text) {
        Await.until("/health/schemas-ready returns " + status + " with " + text, DEADLINE, () -> {
            RestClient.Response response = monitoring.get("/health/schemas-ready");
            return response.status() == status && response.body().contains(text);
        });
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), () -> part + " is not in " + text.substring(Math.max(0, text.length() - 4000)));
    }
}
