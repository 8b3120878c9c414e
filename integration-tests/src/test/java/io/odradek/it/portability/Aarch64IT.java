package io.odradek.it.portability;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.LongTimeouts;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeLog;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.SecureListeners;
import io.odradek.it.oracle.TopicReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs two nodes and a command on the JVM of {@code integration-tests/aarch64-java}. The other clients run natively. */
@ExtendWith(LogTails.class)
@EnabledIfSystemProperty(named = "aarch64.java", matches = ".+")
final class Aarch64IT {
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    /** One topic for each. The node compresses batches again that arrive with another codec. */
    private static final List<String> TOPICS = List.of("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd");

    private static final Duration DEADLINE = Duration.ofMinutes(5);

    private final Map<String, String> emulated = Map.of("JAVA_HOME", System.getProperty("aarch64.java"));
    private final Map<String, Object> client = new HashMap<>(LongTimeouts.CLIENT);

    @Test
    void recordsInEveryCodecAreWrittenReplicatedRecoveredAndReadOverTls(@TempDir Path keys) throws Exception {
        SecureListeners secure = SecureListeners.with(keys.resolve("keys"), Distribution.underTest());
        ClusterSpec spec = LongTimeouts.of(ClusterSpec.combined("aarch64", 2))
                .withEnvironment("JAVA_HOME", System.getProperty("aarch64.java"))
                .withoutJvmReuse();
        for (var setting : secure.settings().entrySet()) {
            spec = spec.with(setting.getKey(), setting.getValue());
        }
        try (ProcessCluster cluster = ProcessCluster.start(spec)) {
            secure.createUser(cluster);
            secure.clientSettings().forEach((key, value) -> client.put(key.toString(), value));
            client.put("bootstrap.servers", SecureListeners.bootstrap(cluster));
            for (String topic : TOPICS) {
                cluster.createTopic(topic, 1, 2, Map.of("compression.type", topic, "min.insync.replicas", "2"));
            }
            List<String> values = new ArrayList<>();
            for (String codec : CODECS) {
                values.addAll(produce(codec));
            }
            assertEveryTopicHas(values);
            for (NodeProcess node : cluster.nodes()) {
                assertRunsNativeLibraries(node);
            }

            cluster.killAll();
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitWhole();
            assertEveryTopicHas(values);
            assertEquals(values, consumeWithTheCommand(cluster, secure, values.size()));
            for (NodeProcess node : cluster.nodes()) {
                assertEquals(List.of(), NodeLog.errors(node.logFile()));
            }
        }
    }

    /** Sends the same values to every topic. The largest span several TLS records and several blocks of each codec. */
    private List<String> produce(String codec) throws Exception {
        var settings = new HashMap<>(client);
        settings.put("compression.type", codec);
        List<String> values = new ArrayList<>();
        List<Future<?>> sends = new ArrayList<>();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int words = 1; words < 30_000; words *= 3) {
                var value = new StringBuilder(codec);
                for (int word = 0; word < words; word++) {
                    value.append(' ').append(word * word);
                }
                values.add(value.toString());
                TOPICS.forEach(topic -> sends.add(producer.send(new ProducerRecord<>(topic, values.getLast()))));
            }
        }
        for (Future<?> send : sends) {
            send.get();
        }
        return values;
    }

    private void assertEveryTopicHas(List<String> values) {
        for (String topic : TOPICS) {
            List<String> read = TopicReader.readAll(client, topic, 1).getFirst().stream()
                    .map(record -> new String(record.value(), UTF_8))
                    .toList();
            assertTrue(values.equals(read), () -> "The %d records of %s differ".formatted(read.size(), topic));
        }
    }

    /** Without its library for the architecture, a node would fall back to Java's implementation, and pass. */
    private static void assertRunsNativeLibraries(NodeProcess node) throws IOException {
        String mapped = Files.readString(Path.of("/proc/" + node.pid() + "/maps"));
        for (String library : List.of("netty_transport_native_epoll_aarch_64", "netty_tcnative_linux_aarch_64")) {
            assertTrue(mapped.contains(library), "Node " + node.id() + " has not loaded " + library);
        }
    }

    /** The topic has a batch in every codec. */
    private List<String> consumeWithTheCommand(ProcessCluster cluster, SecureListeners secure, int count) {
        return Command.script(
                        cluster.distribution(),
                        "kafka-console-consumer.sh",
                        "--bootstrap-server=" + SecureListeners.bootstrap(cluster),
                        "--command-config=" + secure.client(),
                        "--topic=producer",
                        "--partition=0",
                        "--offset=earliest",
                        "--max-messages=" + count)
                .environment(emulated)
                .within(DEADLINE)
                .run()
                .ok()
                .lines()
                .toList();
    }
}
