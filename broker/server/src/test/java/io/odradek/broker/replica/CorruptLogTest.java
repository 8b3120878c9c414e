package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.testing.Eventually;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log that fails recovery is rebuilt from the leader once that is safe, and the scrubber finds later corruption. */
final class CorruptLogTest {
    private static final int BATCHES = 20;

    @TempDir
    private Path directory;

    private @Nullable DataPathCluster started;

    @AfterEach
    void stop() {
        if (started != null) {
            started.close();
        }
    }

    private static void produce(RawKafkaClient client, UUID topic) throws Exception {
        ByteBuffer batch = new BatchBuilder()
                .add(1000, null, ByteBuffer.wrap(new byte[100]))
                .build();
        var response = client.call(
                new ProduceRequest(
                        null,
                        (short) -1,
                        5000,
                        List.of(new ProduceRequest.TopicProduceData(
                                "",
                                topic,
                                List.of(new ProduceRequest.PartitionProduceData(0, new ByteRecords(batch)))))),
                13,
                ProduceResponse.class);
        assertEquals(
                0,
                response.responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    private static long end(DataPathCluster cluster, int broker, UUID topic) throws Exception {
        return cluster.broker(broker)
                .query(new PartitionKey(topic, 0), a -> a.log().logEndOffset())
                .orElse(-1L);
    }

    private static void flip(Path log, long position) throws Exception {
        try (FileChannel file = FileChannel.open(log, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            file.read(one, position);
            one.put(0, (byte) (one.get(0) ^ 4));
            file.write(one.flip(), position);
        }
    }

    private Path followersLog() {
        return directory.resolve("broker-2").resolve("spool-0").resolve("00000000000000000000.log");
    }

    private long quarantinedCount() throws Exception {
        try (Stream<Path> files = Files.walk(directory.resolve("broker-2/.quarantine"))) {
            return files.filter(f -> f.endsWith("spool-0")).count();
        }
    }

    @Test
    void corruptFollowerIsRebuilt() throws Exception {
        // Recovery would repair the batch from the journal.
        DataPathCluster cluster = new DataPathCluster(directory, 2, Durability.SYNC, Map.of("log.journal.bytes", "0"));
        started = cluster;
        UUID topic = cluster.createTopic("spool", 1, List.of(1, 2), Map.of());
        Eventually.holds(() -> end(cluster, 1, topic) == 0 && end(cluster, 2, topic) == 0, () -> "not open");
        try (RawKafkaClient client = new RawKafkaClient(cluster.broker(1).port())) {
            for (int i = 0; i < BATCHES; i++) {
                produce(client, topic);
            }
        }
        Eventually.holds(() -> end(cluster, 2, topic) == BATCHES, () -> "not replicated");
        cluster.kill(2);
        flip(followersLog(), Files.size(followersLog()) / 2);
        cluster.start(2);
        Eventually.holds(() -> end(cluster, 2, topic) == BATCHES, () -> "the copy was not made");
        assertEquals(1, quarantinedCount());
    }

    @Test
    void scrubRestartsEvenIfTheLogGrowsFasterThanItIsRead() throws Exception {
        DataPathCluster cluster = new DataPathCluster(
                directory,
                2,
                Durability.PAGE_CACHE,
                Map.of("log.scrub.interval.ms", "200", "log.scrub.bytes.per.second", "30000"));
        started = cluster;
        UUID topic = cluster.createTopic("spool", 1, List.of(1, 2), Map.of());
        Eventually.holds(() -> end(cluster, 1, topic) == 0 && end(cluster, 2, topic) == 0, () -> "not open");
        int inFirstRecord = 100;
        try (RawKafkaClient client = new RawKafkaClient(cluster.broker(1).port())) {
            for (int i = 0; i < 6 * BATCHES; i++) { // Produce until a scrub pass is beyond the first record.
                produceAtAPace(client, topic);
            }
            flip(followersLog(), inFirstRecord);
            Eventually.holds(
                    () -> {
                        produceAtAPace(client, topic);
                        return Files.readAllBytes(followersLog())[inFirstRecord] == 0;
                    },
                    () -> "not repaired");
        }
    }

    /** Up to 34 kB/s, twice what each of the two event loops scrubs here. */
    private static void produceAtAPace(RawKafkaClient client, UUID topic) throws Exception {
        Thread.sleep(3);
        produce(client, topic);
    }
}
