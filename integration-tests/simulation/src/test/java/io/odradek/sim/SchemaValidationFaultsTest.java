package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.LogReader;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pipelining producers write to validated topics while brokers and the registry fail, and another client sends invalid
 * batches to every broker. Each valid record must be written once and in order, and no invalid one at all.
 */
@VirtualTime
final class SchemaValidationFaultsTest {
    private static final long MS = 1_000_000;
    private static final List<SimPartition> PARTITIONS =
            List.of(new SimPartition("plain", 0), new SimPartition("plain", 1), new SimPartition("recompressed", 0));

    private final Set<ErrorCode> refusals = EnumSet.noneOf(ErrorCode.class);

    static LongStream seeds() {
        return Seeds.stream(2);
    }

    @ParameterizedTest(name = "./test integration-tests/simulation SchemaValidationFaultsTest -Dodradek.seed={0}")
    @MethodSource("seeds")
    void onlyValidRecordsAreWrittenOnceAndInOrder(long seed) {
        var cluster = new ScriptedCluster(
                seed,
                Map.of("broker.session.timeout.ms", "3000", "broker.heartbeat.interval.ms", "500"),
                BugHooks.NONE);
        var registry = new FakeSchemaRegistry(cluster);
        String payloads = "schema.validation.value.payload";
        cluster.createTopic("plain", 2, 3, Map.of(payloads, "true"));
        cluster.createTopic("recompressed", 1, 3, Map.of(payloads, "true", "compression.type", "lz4"));
        List<IdempotentProducer> producers = new ArrayList<>();
        SimClient intruder = cluster.client();
        SplittableRandom random = cluster.random;

        for (int round = 0; round < 8; round++) {
            var producer = new IdempotentProducer(cluster.client(), cluster.history, PARTITIONS, 5, 200 * MS, 1_500);
            producer.begin();
            producers.add(producer);
            if (round >= 2) {
                producers.get(round - 2).end();
            }
            registry.unavailable = random.nextInt(3) == 0;
            registry.catchUpMsMax = random.nextInt(4) == 0 ? 2_500 : 30;
            SimHost victim = cluster.hosts.get(random.nextInt(3));
            List.<Runnable>of(victim::kill, victim::pause, victim::stop, () -> {})
                    .get(random.nextInt(4))
                    .run();
            for (int step = 0; step < 80; step++) {
                sendInvalidBatch(intruder, random);
                cluster.run(50);
                if (step >= 50 && victim.isPaused()) {
                    victim.resume();
                } else if (step >= 50 && !victim.isUp()) {
                    victim.start();
                }
            }
        }

        registry.unavailable = false;
        registry.catchUpMsMax = 30;
        producers.forEach(IdempotentProducer::end);
        cluster.hosts.stream().filter(host -> !host.isUp()).forEach(SimHost::start);
        cluster.await(
                "every batch is acknowledged", 120_000, () -> producers.stream().allMatch(IdempotentProducer::isDone));
        cluster.awaitInSync();
        PARTITIONS.forEach(at -> assertOnlyValidRecords(cluster, at));
        cluster.verify(PARTITIONS.getFirst());
        assertFalse(refusals.contains(ErrorCode.NONE));
        assertTrue(refusals.contains(ErrorCode.INVALID_RECORD), refusals::toString);
        assertTrue(registry.misses > 10, registry.misses + " misses");
    }

    private void sendInvalidBatch(SimClient client, SplittableRandom random) {
        long nowMs = ShareGroupPlan.BEGIN_MS + client.nowNanos() / MS;
        var batch = new BatchBuilder().compression(random.nextBoolean() ? Compression.NONE : Compression.GZIP);
        for (int i = random.nextInt(5); i > 0; i--) {
            batch.add(nowMs, null, new RecordId(-3, i).bytes());
        }
        int writer = random.nextBoolean() ? FakeSchemaRegistry.INVALID_WRITER : FakeSchemaRegistry.UNKNOWN_WRITER;
        batch.add(nowMs, null, new RecordId(writer, 1).bytes());
        SimPartition at = PARTITIONS.get(random.nextInt(PARTITIONS.size()));
        var data = List.of(new PartitionProduceData(at.partition(), new ByteRecords(batch.build())));
        var request = new ProduceRequest(
                null,
                (short) (random.nextBoolean() ? 1 : -1),
                1_500,
                List.of(new TopicProduceData(at.topic(), Uuids.ZERO, data)));
        client.call(
                1 + random.nextInt(3),
                5_000 * MS,
                request,
                random.nextInt(3, 13),
                response -> refusals.add(ErrorCode.forCode(((ProduceResponse) response)
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode())),
                _ -> {});
    }

    /** Reads the leader's log; {@link ScriptedCluster#verify} then compares the other replicas with it. */
    private static void assertOnlyValidRecords(ScriptedCluster cluster, SimPartition at) {
        List<RecordId> records = new ArrayList<>();
        var history = new ClientHistory() {
            @Override
            public void acknowledged(SimPartition at, RecordId first, int count, long offset) {}

            @Override
            public void read(SimPartition at, long offset, RecordId record) {
                records.add(record);
                cluster.history.read(at, offset, record);
            }

            @Override
            public void unexpected(String client, String what) {
                throw new IllegalStateException(client + ": " + what);
            }
        };
        var reader = new LogReader(cluster.client(), history, at);
        reader.begin();
        reader.finish();
        cluster.await(at + " is read", 30_000, reader::isDone);
        assertTrue(records.size() > 100, records.size() + " records in " + at);
        assertTrue(records.stream().allMatch(record -> record.writer() > 0), "an invalid record is in " + at);
    }
}
