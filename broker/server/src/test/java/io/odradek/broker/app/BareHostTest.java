package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.odradek.testing.Eventually;
import io.odradek.testing.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node works without {@code /proc} and without the native libraries in its jars. It runs in a mount namespace of its
 * own, where {@code /proc} is empty and its only directory is mounted noexec.
 */
@Timeout(240)
final class BareHostTest {
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    /** Without /proc, the launcher does not find its own library. */
    private static final String MOUNTS = "mount --bind \"$1\" \"$1\" && mount -o remount,bind,noexec \"$1\""
            + " && mount -t tmpfs none /proc && export LD_LIBRARY_PATH=\"$2/lib\" && shift 2 && exec \"$@\"";

    @TempDir
    private Path directory;

    @Test
    void servesEveryCodecOverTlsAndReportsMetrics() throws Exception {
        List<String> launcher = List.of(
                "unshare", "-rm", "sh", "-c", MOUNTS, "sh", directory.toString(), System.getProperty("java.home"));
        assumeTrue(works(launcher), "no mount namespaces here");
        TestNode.format(directory.resolve("data"), TestNode.CLUSTER_ID, 1);
        int port = FreePort.next();
        int metricsPort = FreePort.next();
        Map<String, String> properties = TestNode.propertiesWithTls(directory.resolve("data"));
        properties.computeIfPresent(
                "listeners", (_, all) -> all.replace("SSL://127.0.0.1:0", "SSL://127.0.0.1:" + port));
        properties.put("metrics.listener", "127.0.0.1:" + metricsPort);
        try (var node = new ForkedNode(directory, properties, launcher, "-Djava.io.tmpdir=" + directory)) {
            node.start();
            assertEquals(CODECS, roundTrip(port), node.log());
            assertTrue(scrape(metricsPort).contains("jvm_memory_used_bytes"));

            Path process = Path.of("/proc", String.valueOf(node.pid()));
            assertFalse(Files.exists(process.resolve("root/proc/version")), "the node sees /proc");
            assertEquals(
                    List.of(),
                    Files.readAllLines(process.resolve("maps")).stream()
                            .filter(mapping -> mapping.matches(".* r-xp .*(netty|zstd|snappy|lz4)[^/]*\\.so.*"))
                            .toList());
            node.stop();
            assertEquals(1, node.lines("Native libraries cannot be loaded").size(), node.log());
            assertEquals(1, node.lines("is shut down").size(), node.log());
            assertEquals(List.of(), node.lines("ERROR"));
        }
    }

    private static boolean works(List<String> launcher) throws InterruptedException {
        List<String> command = new ArrayList<>(launcher);
        command.add("true");
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static List<String> roundTrip(int port) throws Exception {
        Map<String, Object> client = Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                SecuredCluster.pem("ca").toString());
        for (String codec : CODECS) {
            Map<String, Object> settings = new HashMap<>(client);
            settings.put("compression.type", codec);
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("t", codec)).get();
            }
        }
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("t", 0)));
            consumer.seekToBeginning(consumer.assignment());
            Eventually.await("the records", () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
                return values.size() >= CODECS.size();
            });
        }
        return values;
    }

    private static String scrape(int port) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
