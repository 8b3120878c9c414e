package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.partition.ManualWrites;
import io.odradek.log.tail.WriteScheduler;
import io.odradek.testing.Eventually;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class DataPathTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    @TempDir
    private Path directory;

    private @Nullable DataPathCluster started;

    private void start(int size, Durability durability) throws Exception {
        started = new DataPathCluster(directory, size, durability);
    }

    private DataPathCluster cluster() {
        return Objects.requireNonNull(started);
    }

    @AfterEach
    void stop() {
        if (started != null) {
            started.close();
        }
    }

    private UUID topic(String name, int partitions, Map<String, String> configs) throws Exception {
        List<Integer> replicas = ALL.subList(0, cluster().image().brokers().size());
        UUID id = cluster().createTopic(name, partitions, replicas, configs);
        for (int broker : replicas) {
            for (int p = 0; p < partitions; p++) {
                PartitionKey key = new PartitionKey(id, p);
                Eventually.holds(
                        () -> cluster().broker(broker).query(key, a -> true).isPresent(),
                        () -> "not open on " + broker);
            }
        }
        return id;
    }

    private static ByteBuffer batch(String... values) {
        BatchBuilder batch = new BatchBuilder();
        for (String value : values) {
            batch.add(1000, null, StandardCharsets.UTF_8.encode(value));
        }
        return batch.build();
    }

    private static ProduceRequest produce(UUID topic, int partition, int acks, ByteBuffer records) {
        return new ProduceRequest(
                null,
                (short) acks,
                5000,
                List.of(new ProduceRequest.TopicProduceData(
                        "",
                        topic,
                        List.of(new ProduceRequest.PartitionProduceData(partition, new ByteRecords(records))))));
    }

    private static ProduceResponse.PartitionProduceResponse send(
            RawKafkaClient client, UUID topic, int partition, int acks, ByteBuffer records) throws Exception {
        return client.call(produce(topic, partition, acks, records), 13, ProduceResponse.class)
                .responses()
                .getFirst()
                .partitionResponses()
                .getFirst();
    }

    private static FetchRequest.Builder fetch(UUID topic, int partition, long offset) {
        return FetchRequest.builder()
                .replicaState(FetchRequest.ReplicaState.builder().replicaId(-1).build())
                .maxWaitMs(0)
                .minBytes(1)
                .maxBytes(10 << 20)
                .sessionId(0)
                .sessionEpoch(-1)
                .topics(List.of(new FetchRequest.FetchTopic(
                        "",
                        topic,
                        List.of(FetchRequest.FetchPartition.builder()
                                .partition(partition)
                                .currentLeaderEpoch(-1)
                                .fetchOffset(offset)
                                .lastFetchedEpoch(-1)
                                .logStartOffset(-1)
                                .partitionMaxBytes(1 << 20)
                                .build()))));
    }

    private static FetchResponse.PartitionData fetched(RawKafkaClient client, FetchRequest request) throws Exception {
        return client.call(request, 17, FetchResponse.class)
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static int records(FetchResponse.PartitionData data) {
        int count = 0;
        if (data.records() instanceof ByteRecords(var bytes)) {
            for (int at = bytes.position(); at < bytes.limit(); ) {
                RecordBatchView view = new RecordBatchView().wrap(bytes, at);
                count += view.recordCount();
                at += view.sizeInBytes();
            }
        }
        return count;
    }

    @ParameterizedTest
    @EnumSource
    void acksAllMeansThatEveryInSyncReplicaHasTheRecords(Durability durability) throws Exception {
        start(3, durability);
        UUID id = topic("spool", 1, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            for (int i = 0; i < 50; i++) {
                var response = send(client, id, 0, -1, batch("a" + i, "b" + i));
                assertEquals(0, response.errorCode());
                assertEquals(2L * i, response.baseOffset());
                long end = response.baseOffset() + 2;
                for (int broker : ALL) {
                    long has = cluster()
                            .broker(broker)
                            .query(
                                    new PartitionKey(id, 0),
                                    a -> durability == Durability.SYNC
                                            ? a.log().flushedOffset()
                                            : a.log().logEndOffset())
                            .orElseThrow();
                    assertTrue(has >= end, "broker " + broker + " has " + has + " of " + end);
                }
            }
            assertEquals(100, records(fetched(client, fetch(id, 0, 0).build())));
        }
    }

    /** Apache Kafka drops them, and closes the connection. */
    @Test
    void severalBatchesWithoutAcksAreStoredOnceAndInOrder() throws Exception {
        start(1, Durability.SYNC);
        UUID id = topic("spool", 1, Map.of());
        ByteBuffer both =
                ByteBuffer.allocate(1024).put(batch("a", "b")).put(batch("c")).flip();
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            client.send(produce(id, 0, 0, both), 13);
            client.expectNoResponse();
            assertEquals(3, send(client, id, 0, -1, batch("d")).baseOffset());
            for (long offset : new long[] {0, 2, 3}) {
                assertEquals(
                        4 - offset, records(fetched(client, fetch(id, 0, offset).build())));
            }
        }
    }

    @Test
    void anUncheckedExceptionInAnAppendGivesARetriableError() throws Exception {
        start(1, Durability.SYNC);
        UUID id = topic("spool", 4, Map.of());
        var failing = (WriteScheduler) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {WriteScheduler.class}, (_, method, arguments) -> {
                    if (method.getName().equals("admit")) {
                        throw new ArithmeticException("a bug");
                    }
                    return method.invoke(new ManualWrites(), arguments);
                });
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            for (int p = 0; p < 4; p++) {
                var _ = cluster().broker(1).query(new PartitionKey(id, p), access -> {
                    access.log().deferWrites(failing);
                    return true;
                });
                assertEquals(
                        ErrorCode.KAFKA_STORAGE_ERROR.code(),
                        send(client, id, p, -1, batch("a")).errorCode());
            }
        }
    }

    /** As during a rolling restart that changes the flush policy. */
    @ParameterizedTest
    @EnumSource
    void brokersOfEitherPolicyFollowOneAnother(Durability leaderDurability) throws Exception {
        start(1, leaderDurability);
        cluster().start(2, leaderDurability == Durability.SYNC ? Durability.PAGE_CACHE : Durability.SYNC);
        UUID id = topic("spool", 1, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            for (int i = 0; i < 20; i++) {
                assertEquals(0, send(client, id, 0, -1, batch("a" + i)).errorCode());
            }
        }
    }

    /** The in-flight records, large and small, total ten times the request memory. */
    @Test
    void recordsThatWaitForFollowersNeedNoMemory() throws Exception {
        start(3, Durability.SYNC);
        UUID id = topic("spool", 2, Map.of());
        List<RawKafkaClient> clients = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            clients.add(new RawKafkaClient(cluster().broker(1).port()));
        }
        for (int round = 0; round < 5; round++) {
            for (int i = 0; i < 20; i++) {
                String value = "x".repeat(i % 2 == 0 ? 1 : 9_000);
                for (RawKafkaClient client : clients) {
                    client.send(produce(id, 0, -1, batch(value)), 13);
                }
            }
            for (int i = 0; i < 20; i++) {
                for (RawKafkaClient client : clients) {
                    ProduceResponse response = (ProduceResponse) client.receive();
                    assertEquals(
                            0,
                            response.responses()
                                    .getFirst()
                                    .partitionResponses()
                                    .getFirst()
                                    .errorCode());
                }
            }
        }
        for (RawKafkaClient client : clients) {
            client.close();
        }
    }

    @Test
    void duplicateBatchReturnsItsOriginalOffset() throws Exception {
        start(1, Durability.SYNC);
        UUID id = topic("once", 1, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            for (int repeat = 0; repeat < 2; repeat++) {
                ByteBuffer batch = new BatchBuilder()
                        .producer(7, (short) 0, 0)
                        .add(1, null, ByteBuffer.wrap(new byte[] {1}))
                        .build();
                var response = send(client, id, 0, -1, batch);
                assertEquals(0, response.errorCode());
                assertEquals(0, response.baseOffset());
            }
            ByteBuffer gap = new BatchBuilder()
                    .producer(7, (short) 0, 5)
                    .add(1, null, ByteBuffer.wrap(new byte[] {1}))
                    .build();
            assertEquals(
                    ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER.code(),
                    send(client, id, 0, -1, gap.duplicate()).errorCode());

            cluster().broker(1).replicas().setLeaseCheck(_ -> false);
            assertEquals(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                    send(client, id, 0, -1, gap).errorCode(),
                    "a leader that may be deposed cannot know that batches are missing");
        }
    }

    @Test
    void incrementalFetchListsOnlyChangedPartitions() throws Exception {
        start(1, Durability.SYNC);
        UUID id = topic("many", 8, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port());
                RawKafkaClient producer = new RawKafkaClient(cluster().broker(1).port())) {
            FetchRequest.Builder request = fetch(id, 0, 0);
            List<FetchRequest.FetchPartition> partitions = IntStream.range(0, 8)
                    .mapToObj(p -> FetchRequest.FetchPartition.builder()
                            .partition(p)
                            .currentLeaderEpoch(-1)
                            .lastFetchedEpoch(-1)
                            .partitionMaxBytes(1 << 20)
                            .build())
                    .toList();
            FetchResponse first = client.call(
                    request.sessionEpoch(0)
                            .topics(List.of(new FetchRequest.FetchTopic("", id, partitions)))
                            .build(),
                    17,
                    FetchResponse.class);
            assertEquals(8, first.responses().getFirst().partitions().size());
            assertTrue(first.sessionId() != 0);
            // The client times out first, unless the new record wakes the fetch.
            FetchRequest.Builder next = FetchRequest.builder()
                    .maxWaitMs(100_000)
                    .minBytes(1)
                    .maxBytes(10 << 20)
                    .sessionId(first.sessionId());
            client.send(next.sessionEpoch(1).build(), 17);
            assertEquals(0, send(producer, id, 3, 1, batch("x")).errorCode());
            FetchResponse second = (FetchResponse) client.receive();
            assertEquals(1, second.responses().getFirst().partitions().size());
            assertEquals(
                    3, second.responses().getFirst().partitions().getFirst().partitionIndex());
            // The consumer did not advance its offset, so the record is sent again.
            FetchResponse third = client.call(next.sessionEpoch(2).build(), 17, FetchResponse.class);
            assertEquals(1, records(third.responses().getFirst().partitions().getFirst()));
            FetchResponse fourth = client.call(
                    next.sessionEpoch(3)
                            .maxWaitMs(50)
                            .topics(fetch(id, 3, 1).build().topics())
                            .build(),
                    17,
                    FetchResponse.class);
            assertEquals(List.of(), fourth.responses());
            FetchResponse wrong = client.call(next.sessionEpoch(9).build(), 17, FetchResponse.class);
            assertEquals(ErrorCode.INVALID_FETCH_SESSION_EPOCH.code(), wrong.errorCode());
        }
    }

    @Test
    void fetchesOutsideTheLogOrOfAnotherEpochAreRejected() throws Exception {
        start(1, Durability.SYNC);
        UUID id = topic("edges", 1, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            assertEquals(0, send(client, id, 0, -1, batch("x")).errorCode());
            assertEquals(
                    ErrorCode.OFFSET_OUT_OF_RANGE.code(),
                    fetched(client, fetch(id, 0, 2).build()).errorCode());
            assertEquals(
                    ErrorCode.UNKNOWN_TOPIC_ID.code(),
                    fetched(client, fetch(new UUID(9, 9), 0, 0).build()).errorCode());
            cluster().setLeader(id, 0, -1);
            Eventually.holds(
                    () -> fetched(client, fetch(id, 0, 0).build()).errorCode()
                            == ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                    () -> "still served");
        }
    }

    @Test
    void aNewLeaderServesWhatTheOldOneAcknowledged() throws Exception {
        start(3, Durability.SYNC);
        UUID id = topic("moves", 1, Map.of("min.insync.replicas", "2"));
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            for (int i = 0; i < 20; i++) {
                assertEquals(0, send(client, id, 0, -1, batch("v" + i)).errorCode());
            }
        }
        cluster().kill(1);
        long start = System.nanoTime();
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(2).port())) {
            Eventually.holds(
                    () -> send(client, id, 0, -1, batch("after")).errorCode() == 0,
                    () -> "the new leader does not accept records");
            System.out.println("took over in " + (System.nanoTime() - start) / 1_000_000 + " ms");
            assertEquals(21, records(fetched(client, fetch(id, 0, 0).build())));
        }
        cluster().start(1);
        start = System.nanoTime();
        cluster().await(id, 0, p -> p.isr().size() == 3);
        System.out.println("rejoined in " + (System.nanoTime() - start) / 1_000_000 + " ms");
    }

    /** {@link TestBroker} may have 100 files open, half of them for idle logs. */
    @Test
    void manyPartitionsNeedFewOpenFiles() throws Exception {
        start(1, Durability.PAGE_CACHE);
        int partitions = 150;
        UUID id = topic("spool", partitions, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            for (int round = 0; round < 2; round++) {
                for (int i = 0; i < partitions; i++) {
                    assertEquals(0, send(client, id, i, 1, batch("a")).errorCode());
                }
            }
            Eventually.holds(() -> openFiles() < 70, () -> openFiles() + " files are open");
            CountDownLatch syncs = cluster().broker(1).disk().holdSyncs();
            cluster()
                    .broker(1)
                    .replicas()
                    .gather(part -> part.takeCheckpoints(true))
                    .get();
            long open = openFiles();
            syncs.countDown();
            assertTrue(open < 150, () -> open + " files are open for checkpoints");
            for (int i = 0; i < partitions; i++) {
                assertEquals(2, records(fetched(client, fetch(id, i, 0).build())));
            }
        }
    }

    @Test
    void aStartWithManyPartitionsNeedsFewOpenFiles() throws Exception {
        start(1, Durability.PAGE_CACHE);
        int partitions = 150;
        UUID id = topic("spool", partitions, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            for (int i = 0; i < partitions; i++) {
                assertEquals(0, send(client, id, i, 1, batch("a")).errorCode());
            }
        }
        cluster().kill(1);
        long before = openFiles();
        // Not registered, so that it does no more than recover its logs.
        var restarted =
                new TestBroker(1, directory.resolve("broker-1"), Durability.PAGE_CACHE, Map.of(), new FakeTransport());
        long more = openFiles() - before;
        restarted.stop();
        assertTrue(more < 10, () -> more + " files are open");
    }

    private long openFiles() {
        try (Stream<Path> all = Files.list(Path.of("/proc/self/fd"))) {
            return all.filter(file -> isOurs(file)).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isOurs(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).startsWith(directory);
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void recordsAreRejectedBelowMinIsr() throws Exception {
        start(3, Durability.SYNC);
        UUID id = topic("strict", 1, Map.of("min.insync.replicas", "3"));
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            assertEquals(0, send(client, id, 0, -1, batch("x")).errorCode());
            cluster().kill(3);
            Eventually.holds(
                    () -> send(client, id, 0, -1, batch("y")).errorCode() == ErrorCode.NOT_ENOUGH_REPLICAS.code(),
                    () -> "records are still accepted");
            assertEquals(0, send(client, id, 0, 1, batch("z")).errorCode());
            cluster().start(3);
            cluster().await(id, 0, p -> p.isr().size() == 3);
            Eventually.holds(
                    () -> send(client, id, 0, -1, batch("w")).errorCode() == 0, () -> "records are not accepted again");
        }
    }

    @Test
    void divergentRecordsAreTruncatedForTheNewLeader() throws Exception {
        start(3, Durability.SYNC);
        UUID id = topic("parts", 1, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            assertEquals(0, send(client, id, 0, -1, batch("shared")).errorCode());
            // Broker 1 is isolated: it keeps accepting acks=1 records that no follower replicates.
            cluster().kill(2);
            cluster().kill(3);
            cluster().await(id, 0, p -> p.isr().size() == 1);
            assertEquals(0, send(client, id, 0, 1, batch("alone", "alone")).errorCode());
        }
        cluster().kill(1);
        cluster().start(2);
        cluster().start(3);
        // An unclean election: the others never had broker 1's last records.
        cluster().electUnclean(id, 0, 2);
        cluster().start(1);
        PartitionKey key = new PartitionKey(id, 0);
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(2).port())) {
            Eventually.holds(
                    () -> {
                        var response = send(client, id, 0, 1, batch("anew"));
                        return response.errorCode() == 0;
                    },
                    () -> "broker 2 does not lead");
        }
        Eventually.holds(
                () -> {
                    Optional<Long> one =
                            cluster().broker(1).query(key, a -> a.log().logEndOffset());
                    return one.isPresent()
                            && one.equals(
                                    cluster().broker(2).query(key, a -> a.log().logEndOffset()));
                },
                () -> "the logs still diverge");
    }

    @Test
    void offsetsAreListedByNameAndTime() throws Exception {
        start(1, Durability.SYNC);
        UUID id = topic("times", 1, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            for (int i = 0; i < 5; i++) {
                ByteBuffer batch = new BatchBuilder()
                        .add(1000 + 10 * i, null, ByteBuffer.wrap(new byte[] {1}))
                        .build();
                assertEquals(0, send(client, id, 0, -1, batch).errorCode());
            }
            assertEquals(0, offset(client, -2));
            assertEquals(5, offset(client, -1));
            assertEquals(4, offset(client, -3));
            assertEquals(3, offset(client, 1025));
            assertEquals(-1, offset(client, 2000));
        }
    }

    private static long offset(RawKafkaClient client, long timestamp) throws Exception {
        return client.call(
                        new ListOffsetsRequest(
                                -1,
                                (byte) 0,
                                List.of(new ListOffsetsRequest.ListOffsetsTopic(
                                        "times",
                                        List.of(ListOffsetsRequest.ListOffsetsPartition.builder()
                                                .partitionIndex(0)
                                                .currentLeaderEpoch(-1)
                                                .timestamp(timestamp)
                                                .build()))),
                                0),
                        9,
                        ListOffsetsResponse.class)
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .offset();
    }

    @Test
    void deletedTopicLeavesNoFilesAndItsNameCanBeReused() throws Exception {
        start(1, Durability.SYNC);
        UUID old = topic("again", 1, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            assertEquals(0, send(client, old, 0, -1, batch("x")).errorCode());
            cluster().deleteTopic(old);
            UUID recreated = topic("again", 1, Map.of());
            assertEquals(0, send(client, recreated, 0, -1, batch("y")).baseOffset());
        }
        Path broker = directory.resolve("broker-1");
        Eventually.holds(
                () -> {
                    try (var entries = Files.list(broker)) {
                        return entries.noneMatch(p -> p.toString().endsWith("-delete"));
                    }
                },
                () -> "something is left of the deleted topic");
    }

    @Test
    void acknowledgedRecordsSurviveARestartOfAllBrokers() throws Exception {
        start(3, Durability.SYNC);
        UUID id = topic("stays", 4, Map.of());
        for (int p = 0; p < 4; p++) {
            try (RawKafkaClient client = new RawKafkaClient(
                    cluster().broker(cluster().partition(id, p).leader()).port())) {
                assertEquals(0, send(client, id, p, -1, batch("p" + p)).errorCode());
            }
        }
        for (int broker : ALL) {
            cluster().stop(broker);
        }
        for (int broker : ALL) {
            cluster().start(broker);
        }
        int last = ALL.getLast();
        for (int p = 0; p < 4; p++) {
            cluster().setLeader(id, p, last);
            int partition = p;
            try (RawKafkaClient client =
                    new RawKafkaClient(cluster().broker(last).port())) {
                Eventually.holds(
                        () -> records(fetched(client, fetch(id, partition, 0).build())) == 1,
                        () -> "the record is missing");
            }
        }
    }

    @Test
    void strayPartitionDirectoryIsRenamedNotDeleted() throws Exception {
        start(1, Durability.SYNC);
        UUID id = topic("lost", 1, Map.of());
        try (RawKafkaClient client = new RawKafkaClient(cluster().broker(1).port())) {
            assertEquals(0, send(client, id, 0, -1, batch("precious")).errorCode());
        }
        cluster().stop(1);
        cluster().deleteTopic(id);
        cluster().start(1);
        Path broker = directory.resolve("broker-1");
        Eventually.holds(
                () -> {
                    try (var entries = Files.list(broker)) {
                        return entries.anyMatch(p -> p.toString().endsWith("-stray"));
                    }
                },
                () -> "no stray directory was renamed");
        try (var files = Files.walk(broker)) {
            assertTrue(files.anyMatch(
                    p -> p.toString().endsWith(".log") && p.toFile().length() > 0));
        }
    }
}
