package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Consumers fetch from the replica in their own rack (KIP-392), also at the log tail, and continue after that replica
 * dies.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class FollowerFetchingIT {
    private static final int RECORDS = 2_000;

    private final ProcessCluster cluster = ProcessCluster.start(LongTimeouts.of(ClusterSpec.combined("nearby", 3))
            .with("broker.rack", "rack-{node}")
            .with("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector"));

    @AfterAll
    void stop() {
        cluster.close();
    }

    private KafkaConsumer<Integer, byte[]> consumer(String rack) {
        var settings = cluster.client(Map.of(
                "client.rack",
                rack,
                "auto.offset.reset",
                "none",
                "fetch.max.wait.ms",
                "300000",
                "request.timeout.ms",
                LongTimeouts.TIMEOUT_MS));
        return new KafkaConsumer<>(settings, new IntegerDeserializer(), new ByteArrayDeserializer()) {
            // A graceful close would wait for the parked fetch.
            @Override
            public void close() {
                close(CloseOptions.timeout(Duration.ZERO));
            }
        };
    }

    private void produce(TopicPartition at, int from, int to) throws Exception {
        try (var producer =
                new KafkaProducer<>(cluster.client(Map.of()), new IntegerSerializer(), new ByteArraySerializer())) {
            for (int i = from; i < to; i++) {
                var sent = producer.send(new ProducerRecord<>(at.topic(), at.partition(), i, new byte[1000]));
                if (i == to - 1) {
                    sent.get();
                }
            }
        }
    }

    private static void readUpTo(int end, KafkaConsumer<Integer, byte[]> consumer, List<Integer> read) {
        long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (read.size() < end && System.nanoTime() < deadline) {
            for (ConsumerRecord<Integer, byte[]> one : consumer.poll(Duration.ofMillis(100))) {
                assertEquals(read.size(), one.offset());
                read.add(one.key());
            }
        }
        assertEquals(IntStream.range(0, end).boxed().toList(), read);
    }

    /** The bytes that a consumer received from a broker, according to the client's metrics. */
    private static double bytesFrom(int broker, KafkaConsumer<?, ?> consumer) {
        return consumer.metrics().entrySet().stream()
                .filter(m -> m.getKey().name().equals("incoming-byte-total"))
                .filter(m -> ("node-" + broker).equals(m.getKey().tags().get("node-id")))
                .mapToDouble(m -> ((Number) m.getValue().metricValue()).doubleValue())
                .sum();
    }

    @Test
    void consumerReadsInItsRackAndContinuesWhenThatReplicaDies() throws Exception {
        cluster.createTopic("near", 1, 3, Map.of());
        var at = new TopicPartition("near", 0);
        int leader = cluster.leader(at).config().id();
        int near = leader % 3 + 1;
        produce(at, 0, RECORDS);
        List<Integer> read = new ArrayList<>();
        try (var consumer = consumer("rack-" + near)) {
            consumer.assign(List.of(at));
            consumer.seekToBeginning(List.of(at));
            readUpTo(RECORDS, consumer, read);
            double bytesFromNear = bytesFrom(near, consumer);
            assertTrue(bytesFromNear > RECORDS * 1000.0, () -> bytesFromNear + " bytes from the near replica");

            // At the tail: the follower learns the new high watermark without waiting for further records,
            // and completes the parked fetch, which would not time out during the test.
            for (int i = 0; i < 20; i++) {
                produce(at, RECORDS + i, RECORDS + i + 1);
                readUpTo(RECORDS + i + 1, consumer, read);
            }
            assertTrue(bytesFrom(near, consumer) > bytesFromNear + 20_000);

            cluster.node(near).kill();
            produce(at, RECORDS + 20, RECORDS + 520);
            readUpTo(RECORDS + 520, consumer, read);
        }
        cluster.node(near).start();
        cluster.awaitWhole();
    }

    @Test
    void aRackWithoutAReplicaReadsFromTheLeader() throws Exception {
        cluster.createTopic("far", 1, 3, Map.of());
        var at = new TopicPartition("far", 0);
        produce(at, 0, 500);
        List<Integer> read = new ArrayList<>();
        try (var consumer = consumer("another")) {
            consumer.assign(List.of(at));
            consumer.seekToBeginning(List.of(at));
            readUpTo(500, consumer, read);
            assertTrue(bytesFrom(cluster.leader(at).config().id(), consumer) > 500_000);
        }
    }
}
