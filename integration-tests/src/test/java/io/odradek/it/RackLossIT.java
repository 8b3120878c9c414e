package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** With {@code min.insync.racks=2}, the loss of a rack for good loses no acknowledged record. */
@ExtendWith(LogTails.class)
@SideBySide
final class RackLossIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Duration DEADLINE = ProcessCluster.START_DEADLINE;

    private final int metricsPort = Ports.free();

    /** Brokers 1 and 4 are in rack a. Together they satisfy {@code min.insync.replicas}. */
    @Test
    void aRackAloneAcknowledgesNothingAndItsLossLosesNothing() throws Exception {
        ClusterSpec spec = LongTimeouts.of(ClusterSpec.separate("rack-loss", 4, 3))
                .with("broker.rack", "{rack}")
                .with("min.insync.replicas", "2")
                .with("min.insync.racks", "2")
                .with("client.rack.subnets", "127.0.0.0/8=c")
                .with("metrics.listener", "127.0.0.{node}:" + metricsPort);
        try (var cluster = ProcessCluster.start(spec)) {
            var topic = new NewTopic(ORDERS.topic(), Map.of(0, List.of(1, 4, 2, 3)));
            cluster.admin().createTopics(List.of(topic)).all().get();
            cluster.awaitInSync(ORDERS.topic(), 4, DEADLINE);
            produce(cluster, Map.of(), 0, 50);
            assertCountsBytes("produce", "c");
            assertCountsBytes("replication", "b");

            List<NodeProcess> others = List.of(cluster.node(2), cluster.node(3));
            others.forEach(NodeProcess::kill);
            cluster.awaitInSync(ORDERS.topic(), 2, DEADLINE);
            Await.until("the leader rejects writes", DEADLINE, () -> metrics().contains("underminisrpartitioncount 1"));
            var once = Map.of("retries", "0", "enable.idempotence", "false");
            var rejected = assertThrows(ExecutionException.class, () -> produce(cluster, once, -1, 0));
            assertInstanceOf(NotEnoughReplicasException.class, rejected.getCause());

            cluster.nodes().stream()
                    .filter(node -> node.config().rack().equals("a"))
                    .forEach(NodeProcess::kill);
            others.forEach(NodeProcess::start);
            produce(cluster, Map.of("max.block.ms", "120000"), 50, 100);
            assertEquals(IntStream.range(0, 100).boxed().toList(), read(cluster));
        }
    }

    private void assertCountsBytes(String kind, String rack) throws IOException {
        String metrics = metrics();
        assertTrue(
                metrics.contains("odradek_rack_bytes_total{kind=\"%s\",peer_rack=\"%s\"}".formatted(kind, rack)),
                metrics);
    }

    private String metrics() throws IOException {
        try (var page = URI.create("http://127.0.0.1:" + metricsPort + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void produce(ProcessCluster cluster, Map<String, String> settings, int from, int to)
            throws Exception {
        try (var producer =
                new KafkaProducer<>(cluster.client(settings), new IntegerSerializer(), new IntegerSerializer())) {
            for (int i = from; i < to; i++) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), i)).get();
            }
        }
    }

    private static List<Integer> read(ProcessCluster cluster) {
        List<Integer> values = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(cluster.client(Map.of()), new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            Await.until("the last record is read", DEADLINE, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.contains(99);
            });
        }
        return values;
    }
}
