package io.odradek.it.console;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A test cluster with a SASL listener and ACLs, whose first node serves the web console.
 *
 * @param sasl the address of the first node's SASL listener
 */
record ConsoleCluster(ProcessCluster nodes, String url, String sasl) implements AutoCloseable {
    static final Duration DEADLINE = Duration.ofMinutes(1);

    /** A super user that authenticates with PLAIN. */
    static final String ADMIN = "admin";

    static final String PASSWORD = "spool";

    static ConsoleCluster start(String name, int count, String heap) throws IOException {
        return start(name, count, heap, spec -> spec);
    }

    /**
     * @param more adds or overrides settings
     */
    static ConsoleCluster start(String name, int count, String heap, UnaryOperator<ClusterSpec> more)
            throws IOException {
        var spec = ClusterSpec.combined(name, count)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,NAMED:SASL_PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
                .with(
                        "listener.name.named.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_%s=\"%s\";"
                                .formatted(ADMIN, PASSWORD))
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS;User:" + ADMIN)
                .with("offsets.topic.replication.factor", String.valueOf(count))
                .with("offsets.topic.num.partitions", "3")
                .with("group.initial.rebalance.delay.ms", "0")
                .with("broker.rack", "zone-{node}")
                .withEnvironment("KAFKA_HEAP_OPTS", "-Xmx" + heap);
        String console = "127.0.0.1:" + Ports.free();
        List<String> sasl =
                Stream.generate(() -> "127.0.0.1:" + Ports.free()).limit(count).toList();
        var nodes = ProcessCluster.laidOut(more.apply(spec), Distribution.underTest());
        try {
            for (var node : nodes.nodes()) {
                Path file = node.config().file();
                String settings = Files.readString(file)
                        .replaceAll("(?m)^(advertised\\.)?listeners=.*", "$0,NAMED://" + sasl.get(node.id() - 1));
                Files.writeString(file, settings + (node.id() == 1 ? "console.listener=" + console + "\n" : ""));
            }
            nodes.format();
            nodes.nodes().forEach(node -> node.start());
            nodes.awaitWhole();
        } catch (IOException | RuntimeException | Error e) {
            nodes.printLogTails();
            nodes.end();
            throw e;
        }
        return new ConsoleCluster(nodes, "http://" + console + "/", sasl.getFirst());
    }

    ConsoleHttpClient admin() throws Exception {
        var client = new ConsoleHttpClient(url);
        var response = client.signIn(ADMIN, PASSWORD);
        assertEquals(200, response.statusCode(), response.body());
        return client;
    }

    KafkaProducer<String, String> producer(Map<String, ?> settings) {
        return new KafkaProducer<>(nodes.client(settings), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> member(String group, String topic) {
        var consumer = new KafkaConsumer<>(
                nodes.client(Map.of("group.id", group, "auto.offset.reset", "earliest")),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    void commit(String group, TopicPartition partition, long offset) throws Exception {
        nodes.admin()
                .alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    long committed(String group, TopicPartition partition) throws Exception {
        return requireNonNull(nodes.admin()
                        .listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(partition))
                .offset();
    }

    @Override
    public void close() {
        nodes.close();
    }
}
