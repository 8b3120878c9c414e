package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Eventually;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Remote records over real sockets, from a node whose cache holds four large records but not five. */
final class TieredConsumerTest {
    private static final String TOPIC = "archive";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final int SMALL_RECORDS = 200;
    private static final int RECORDS = SMALL_RECORDS + 5;

    /** More than the socket's buffers take, and than the broker copies out of its cache into a response. */
    private static final int LARGE_BYTES = 1_000_000;

    private static final long FIRST_TIMESTAMP = System.currentTimeMillis() - 60_000;

    @Test
    void consumersReadWithAndWithoutTlsEvenAfterOtherClientsHaveStoppedReading(@TempDir Path directory)
            throws Exception {
        Path logs = directory.resolve("logs");
        TestNode.format(logs, TestNode.CLUSTER_ID, 1);
        Map<String, String> properties = TestNode.propertiesWithTls(logs);
        properties.putAll(Map.of(
                "remote.log.storage.system.enable", "true",
                "remote.log.storage.url", directory.resolve("bucket").toString(),
                "remote.log.cache.bytes", String.valueOf(5 << 20),
                "remote.log.manager.task.interval.ms", "100",
                "log.remote.copy.max.age.ms", "500",
                "log.retention.check.interval.ms", "100",
                "socket.send.buffer.bytes", "65536"));
        List<Socket> stuck = new ArrayList<>();
        try (Node node = TestNode.start(properties);
                Admin admin = Admin.create(plaintext(node))) {
            offload(node, admin);
            assertEquals(123, offset(admin, OffsetSpec.forTimestamp(FIRST_TIMESTAMP + 123)));
            assertEquals(RECORDS - 1, offset(admin, OffsetSpec.latestTiered()));
            readAll(Map.of(
                    "bootstrap.servers", "127.0.0.1:" + node.kafkaPort("SSL"),
                    "security.protocol", "SSL",
                    "ssl.truststore.type", "PEM",
                    "ssl.truststore.location", "../network/src/test/resources/tls/ca.pem",
                    "ssl.endpoint.identification.algorithm", ""));

            // Each client holds a large record, wherever blocks begin and end. The consumer also needs the fifth.
            for (int i = 1; i <= 4; i++) {
                stuck.add(fetchWithoutReading(node, RECORDS - i));
            }
            readAll(plaintext(node));
            assertTrue(
                    TestNode.scrape(node)
                            .lines()
                            .anyMatch(line -> line.matches("odradek_tiered_revoked_responses\\w* [1-9].*")),
                    "the other clients should have held the whole cache at first");
        } finally {
            for (Socket socket : stuck) {
                socket.close();
            }
        }
    }

    private static Map<String, Object> plaintext(Node node) {
        return Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort("PLAINTEXT"));
    }

    private static byte[] value(long offset) {
        byte[] value = new byte[offset < SMALL_RECORDS ? 100_000 : LARGE_BYTES];
        new SplittableRandom(offset).nextBytes(value);
        return value;
    }

    private static void offload(Node node, Admin admin) throws Exception {
        var configs = Map.of("remote.storage.enable", "true", "local.retention.ms", "1");
        admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1).configs(configs)))
                .all()
                .get();
        try (var producer =
                new KafkaProducer<>(plaintext(node), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(
                        new ProducerRecord<byte[], byte[]>(TOPIC, 0, FIRST_TIMESTAMP + i, null, value(i)));
            }
        }
        Eventually.await("the local log is empty", () -> offset(admin, OffsetSpec.earliestLocal()) == RECORDS);
    }

    private static long offset(Admin admin, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(PARTITION, spec))
                .partitionResult(PARTITION)
                .get()
                .offset();
    }

    private static void readAll(Map<String, Object> connection) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            long next = 0;
            while (next < RECORDS) {
                assertTrue(System.nanoTime() - deadline < 0, "stuck at offset " + next);
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    assertEquals(next, record.offset());
                    assertArrayEquals(value(next++), record.value());
                }
            }
        }
    }

    /** Returns once the response with the large record at this offset has begun, and reads only its size. */
    private static Socket fetchWithoutReading(Node node, long offset) throws IOException {
        var partition = FetchPartition.builder().fetchOffset(offset).partitionMaxBytes(LARGE_BYTES);
        var topic = FetchTopic.builder().topic(TOPIC).partitions(List.of(partition.build()));
        var request = FetchRequest.builder().maxWaitMs(60_000).minBytes(1).topics(List.of(topic.build()));
        var socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.kafkaPort("PLAINTEXT")));
        new RawKafkaClient(socket, "stuck").send(request.build(), 4);
        socket.setSoTimeout(60_000);
        assertTrue(new DataInputStream(socket.getInputStream()).readInt() > LARGE_BYTES, "no record at " + offset);
        return socket;
    }
}
