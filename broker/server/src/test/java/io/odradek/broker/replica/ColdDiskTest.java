package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.testing.Eventually;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that starts with an empty page cache does all its work without an event loop blocking on the disk. */
final class ColdDiskTest {
    private static final int BATCHES = 100;
    private static final int BATCHES_PER_SEGMENT = 10;
    private static final int BATCH_BYTES = 1_000;
    private static final Map<String, String> SMALL_SEGMENTS =
            Map.of("internal.segment.bytes", String.valueOf(BATCHES_PER_SEGMENT * BATCH_BYTES));

    @TempDir
    private Path directory;

    private final long startMs = System.currentTimeMillis();
    private @Nullable DataPathCluster started;
    private UUID topic = new UUID(0, 0);

    private DataPathCluster cluster() {
        return Objects.requireNonNull(started);
    }

    private TestBroker broker() {
        return cluster().broker(1);
    }

    /** Broker 1 leads a topic of ten segments, which an earlier process wrote. */
    private void startCold(Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("log.retention.check.interval.ms", "20");
        settings.put("log.cleaner.backoff.ms", "20");
        started = new DataPathCluster(directory, 2, Durability.PAGE_CACHE, settings);
        topic = createAndFill("spool", SMALL_SEGMENTS);
        cluster().stop(1);
        cluster().start(1);
        cluster().setLeader(topic, 0, 1);
        await(
                topic,
                replica -> replica.replica().highWatermark() == BATCHES
                        && replica.replica().isLeader());
    }

    private UUID createAndFill(String name, Map<String, String> configs) throws Exception {
        UUID id = cluster().createTopic(name, 1, List.of(1), configs);
        await(id, replica -> replica.replica().isLeader());
        try (RawKafkaClient client = new RawKafkaClient(broker().port())) {
            for (int i = 0; i < BATCHES; i++) {
                ByteBuffer batch = new BatchBuilder()
                        .add(startMs + i, ByteBuffer.allocate(1), ByteBuffer.allocate(BATCH_BYTES - 80))
                        .build();
                var data = new TopicProduceData("", id, List.of(new PartitionProduceData(0, new ByteRecords(batch))));
                var _ = client.call(
                        new ProduceRequest(null, (short) 1, 5000, List.of(data)), 13, ProduceResponse.class);
            }
        }
        return id;
    }

    private void await(UUID id, Function<PartitionAccess, Boolean> condition) throws Exception {
        Eventually.holds(
                () -> broker().query(new PartitionKey(id, 0), condition).orElse(false),
                () -> "read so far: " + broker().disk().coldReaders());
    }

    @AfterEach
    void noEventLoopBlocked() {
        List<String> readers = broker().disk().coldReaders();
        cluster().close();
        assertTrue(readers.stream().anyMatch(read -> read.endsWith("00000.index")), "the first segment was not needed");
        assertEquals(
                List.of(),
                readers.stream().filter(read -> read.contains("shard")).toList());
    }

    @Test
    void findsOffsetsByTime() throws Exception {
        startCold(Map.of());
        var query = ListOffsetsPartition.builder()
                .partitionIndex(0)
                .currentLeaderEpoch(-1)
                .timestamp(startMs + 73)
                .build();
        var request = new ListOffsetsRequest(-1, (byte) 0, List.of(new ListOffsetsTopic("spool", List.of(query))), 0);
        try (RawKafkaClient client = new RawKafkaClient(broker().port())) {
            ListOffsetsResponse response = client.call(request, 9, ListOffsetsResponse.class);
            assertEquals(
                    73, response.topics().getFirst().partitions().getFirst().offset());
        }
    }

    @Test
    void measuresItsLogs() throws Exception {
        startCold(Map.of());
        List<Long> sizes = ReplicaSizeScanner.of(broker().replicas(), _ -> true, (_, bytes) -> bytes)
                .get(10, TimeUnit.SECONDS);
        assertEquals(BATCHES * BATCH_BYTES, (double) sizes.getFirst(), BATCH_BYTES);
    }

    @Test
    void servesANewReplica() throws Exception {
        startCold(Map.of());
        cluster().reassign(topic, 0, List.of(1, 2));
        Eventually.holds(
                () -> cluster()
                        .broker(2)
                        .query(
                                new PartitionKey(topic, 0),
                                replica -> replica.log().logEndOffset() == BATCHES)
                        .orElse(false),
                () -> "not copied");
    }

    @Test
    void scrubs() throws Exception {
        startCold(Map.of("log.scrub.interval.ms", "100"));
        Eventually.holds(
                () -> broker().disk().coldReaders().stream().anyMatch(read -> read.endsWith("080.log")),
                () -> "read so far: " + broker().disk().coldReaders());
    }

    @Test
    void compacts() throws Exception {
        startCold(Map.of());
        cluster().configureBroker(1, "log.cleanup.policy", "compact");
        await(topic, replica -> replica.log().cleanedTo() == BATCHES - BATCHES_PER_SEGMENT);
    }

    @Test
    void enforcesRetention() throws Exception {
        startCold(Map.of());
        cluster().configureBroker(1, "log.retention.bytes", "15000");
        await(topic, replica -> replica.log().logStartOffset() == BATCHES - 2 * BATCHES_PER_SEGMENT);
    }

    @Test
    void honoursARetentionThatWasRaisedDuringADiskRead() throws Exception {
        startCold(Map.of("log.retention.ms", "-1"));
        int before = broker().disk().coldReaders().size();
        CountDownLatch blocked = broker().disk().holdColdReads();
        cluster().configureBroker(1, "log.retention.bytes", "15000");
        Eventually.holds(() -> broker().disk().coldReaders().size() > before, () -> "retention did not start reading");
        cluster().configureBroker(1, "log.retention.bytes", "1000000");
        createAndFill("later", Map.of()); // The broker keeps serving meanwhile, and has the new value by now.
        blocked.countDown();

        Eventually.holds(
                () -> broker().disk().coldReaders().stream().anyMatch(read -> read.endsWith("080.timeindex")),
                () -> "retention did not continue");
        UUID last = createAndFill("last", Map.of("retention.bytes", "0"));
        await(last, replica -> replica.log().logStartOffset() > 0);
        assertEquals(
                0,
                broker().query(new PartitionKey(topic, 0), r -> r.log().logStartOffset())
                        .orElseThrow());
    }
}
