package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.id.KafkaUuid;
import io.odradek.config.node.BrokerConfig;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.io.NioDisk;
import io.odradek.testing.FreePort;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringSerializer;

/** A combined node in this process, with its directory. */
public final class TestNode {
    static final String CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";

    private TestNode() {}

    static void format(Path directory, String clusterId, int nodeId) throws IOException {
        Files.createDirectories(directory);
        new MetaProperties(clusterId, nodeId, KafkaUuid.random(new SplittableRandom(directory.hashCode())))
                .write(new NioDisk(), directory);
    }

    public static Map<String, String> properties(Path directory, int controllerPort) {
        Map<String, String> properties = new HashMap<>();
        properties.put("process.roles", "broker,controller");
        properties.put("node.id", "1");
        properties.put("controller.quorum.voters", "1@127.0.0.1:" + controllerPort);
        properties.put("controller.listener.names", "CONTROLLER");
        properties.put("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:" + controllerPort);
        properties.put("log.dirs", directory.toString());
        properties.put("metrics.listener", "127.0.0.1:0");
        properties.put("offsets.topic.replication.factor", "1");
        return properties;
    }

    /** With a TLS listener too, which some metrics need. */
    static Map<String, String> propertiesWithTls(Path directory) throws IOException {
        Map<String, String> properties = properties(directory, FreePort.next());
        properties.merge("listeners", ",SSL://127.0.0.1:0", String::concat);
        properties.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL");
        properties.put("ssl.keystore.type", "PEM");
        properties.put("ssl.keystore.location", "../network/src/test/resources/tls/host-1.pem");
        return properties;
    }

    /** Returns the current text of {@code /metrics}. */
    public static String scrape(Node node) throws Exception {
        URI metrics = URI.create("http://127.0.0.1:" + node.metricsPort().orElseThrow() + "/metrics");
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    static Node start(Map<String, String> properties) throws Exception {
        List<Throwable> fatal = new ArrayList<>();
        Node node = Node.start(BrokerConfig.of(properties), Path.of("server.properties"), fatal::add);
        node.ready().get(60, TimeUnit.SECONDS);
        return node;
    }

    /** Has the node mirror a topic from another, which the caller closes. Returns when the mirror's series exist. */
    static Node startMirror(Node node, Path sourceDirectory) throws Exception {
        format(sourceDirectory, "bWlycm9yLXNvdXJjZS0wMQ", 1);
        Node source = start(properties(sourceDirectory, FreePort.next()));
        String address = "127.0.0.1:" + source.kafkaPort("PLAINTEXT");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address));
                var client = new RawKafkaClient(node.kafkaPort("PLAINTEXT"))) {
            admin.createTopics(List.of(new NewTopic("silk", 1, (short) 1)))
                    .all()
                    .get();
            var configs = List.of(new AlterMirrorsRequest.MirrorConfig("bootstrap.servers", address));
            var create = new AlterMirrorsRequest("m", "CREATE", "", false, configs);
            assertEquals(0, client.call(create, 0, AlterMirrorsResponse.class).errorCode());
            var start = new AlterMirrorsRequest("m", "START", "silk", false, List.of());
            for (int tries = 0;
                    !scrape(node).contains("odradek_mirror_lag_seconds{mirror=\"m\",topic=\"silk\"} 0.0");
                    tries++) {
                var response = client.call(start, 0, AlterMirrorsResponse.class);
                assertTrue(tries < 300, () -> "The mirror has not caught up: " + response);
                Thread.sleep(100);
            }
            return source;
        } catch (Exception | Error e) {
            source.close();
            throw e;
        }
    }

    /** The series of Iceberg tables do not exist without one. */
    static void createTable(Node node) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort("PLAINTEXT")))) {
            var topic = new NewTopic("flax", 1, (short) 1).configs(Map.of("iceberg.mode", "key_value"));
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    /** Causes a throttled request and a rejected one; their series do not exist until then. */
    static void triggerThrottleAndError(Node node) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort("PLAINTEXT"), "client.id", "greedy");
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("greed", 1, (short) 1).configs(Map.of("max.message.bytes", "100"))))
                    .all()
                    .get();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of("client-id", "greedy")),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1_000.0)))))
                    .all()
                    .get();
            assertThrows(
                    ExecutionException.class, producer.send(new ProducerRecord<>("greed", "x".repeat(12_000)))::get);
        }
    }
}
