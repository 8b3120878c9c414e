package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Corrupts segment files on disk. Corrupt batches are never served, are repaired from another replica, and the repair
 * is logged.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class DamagedDiskIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int RECORDS = 3_000;
    private static final TopicPartition PARTITION = new TopicPartition("spool", 0);

    private final long seed = Seeds.first();
    private final Random random = new Random(seed);
    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("damage", 3)
            .with("log.scrub.interval.ms", "2000")
            .with("log.scrub.bytes.per.second", "50000000"));

    @BeforeAll
    void write() throws Exception {
        System.out.println("random seed for the bit flips: " + seed);
        cluster.createTopic(PARTITION.topic(), 1, 3, Map.of("segment.bytes", "1048576"));
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("batch.size", "8000", "acks", "all")),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var _ = producer.send(new ProducerRecord<>(PARTITION.topic(), 0, null, value(i)));
            }
        }
        cluster.awaitInSync(PARTITION.topic(), 3, TIMEOUT);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private static byte[] value(int i) {
        byte[] value = new byte[1000];
        new Random(i).nextBytes(value);
        return value;
    }

    private static List<Path> segments(NodeProcess node) throws IOException {
        try (Stream<Path> files = Files.list(node.config().dataDir().resolve("spool-0"))) {
            return files.filter(f -> f.toString().endsWith(".log")).sorted().toList();
        }
    }

    /** Flips one bit of a record or a header, at a random position in the file. */
    private void flip(Path file) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long at = random.nextLong(channel.size());
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, at);
            one.put(0, (byte) (one.get(0) ^ 1 << random.nextInt(8)));
            channel.write(one.flip(), at);
            System.out.println("flipped a bit at " + at + " of " + file.getFileName());
        }
    }

    private static long repairs(NodeProcess node) throws IOException {
        try (Stream<String> lines = Files.lines(node.logFile())) {
            return lines.filter(l -> l.contains("Partition spool-0: repaired ")).count();
        }
    }

    /** Reads the whole partition and expects no corrupt record and no error. */
    private void readAll() {
        var settings = cluster.client(Map.of("auto.offset.reset", "none"));
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
            int next = 0;
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (next < RECORDS) {
                assertTrue(System.nanoTime() < deadline, "reading stalled at " + next);
                for (ConsumerRecord<byte[], byte[]> one : consumer.poll(Duration.ofMillis(200))) {
                    assertEquals(next, one.offset());
                    assertArrayEquals(value(next), one.value());
                    next++;
                }
            }
        }
    }

    private void damageWhileDown(NodeProcess node) throws Exception {
        node.terminate();
        assertEquals(143, node.waitForExit(TIMEOUT), "SIGTERM");
        List<Path> files = segments(node);
        byte[] closed = Files.readAllBytes(files.getFirst());
        byte[] active = Files.readAllBytes(files.getLast());
        flip(files.getFirst());
        flip(files.getLast());
        long before = repairs(node);
        node.start();
        cluster.awaitInSync(PARTITION.topic(), 3, TIMEOUT);
        readAll();
        Await.until("both segments are repaired", TIMEOUT, () -> repairs(node) >= before + 2);
        assertArrayEquals(closed, Files.readAllBytes(files.getFirst()));
        assertArrayEquals(active, Files.readAllBytes(files.getLast()));
        readAll();
    }

    @Test
    void leaderSegmentsAreRepairedBeforeTheyAreServed() throws Exception {
        // The preferred leader, which leads again as soon as it is back.
        NodeProcess leader = cluster.node(
                cluster.partitions("spool").getFirst().replicas().getFirst().id());
        damageWhileDown(leader);
        Await.until("the preferred leader leads again", TIMEOUT, () -> cluster.leader(PARTITION) == leader);
        readAll();
    }

    @Test
    void aFollowersSegmentsAreRepaired() throws Exception {
        damageWhileDown(follower());
    }

    private NodeProcess follower() {
        NodeProcess leader = cluster.leader(PARTITION);
        return cluster.brokers().stream().filter(n -> n != leader).findFirst().orElseThrow();
    }

    @Test
    void scrubberFindsCorruptionInUnreadRecords() throws Exception {
        NodeProcess node = follower();
        Path file = segments(node).get(1);
        byte[] original = Files.readAllBytes(file);
        long before = repairs(node);
        flip(file);
        Await.until("the segment is repaired", TIMEOUT, () -> repairs(node) > before);
        assertArrayEquals(original, Files.readAllBytes(file));
    }
}
