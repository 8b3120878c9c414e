package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What replication costs in simulated time and in messages, on links and disks with a fixed latency. */
@VirtualTime
final class ReplicationLatencyTest {
    private static final long MICROS = 1_000;
    private static final long MS = 1_000_000;
    private static final String TOPIC = "t";
    private static final int RECORD_BYTES = 200;

    /** A cluster, and a client that is as far from each node as they are from each other. */
    private static final class Fixture {
        final ScriptedCluster cluster;
        final SimClient client;
        final int partitions;

        Fixture(long roundTripNanos, long fsyncNanos, int partitions, Map<String, String> settings) {
            this.cluster = new ScriptedCluster(1, settings, BugHooks.NONE);
            this.client = cluster.client();
            this.partitions = partitions;
            cluster.world.streams().delay(roundTripNanos / 2, roundTripNanos / 2);
            for (SimHost host : cluster.hosts) {
                host.ioNanosMax(0);
                host.delayIo(fsyncNanos);
            }
            cluster.createTopic(TOPIC, partitions, 3, Map.of());
            cluster.run(500);
        }

        int leader(int partition) {
            return cluster.partition(new SimPartition(TOPIC, partition)).leader();
        }

        void produce(int partition, Runnable acknowledged) {
            ByteBuffer batch = new BatchBuilder()
                    .add(1, null, ByteBuffer.allocate(RECORD_BYTES))
                    .build();
            var data = new PartitionProduceData(partition, new ByteRecords(batch));
            var request = ProduceRequest.builder()
                    .acks((short) -1)
                    .timeoutMs(10_000)
                    .topicData(List.of(TopicProduceData.builder()
                            .name(TOPIC)
                            .partitionData(List.of(data))
                            .build()))
                    .build();
            client.call(
                    leader(partition),
                    request,
                    12,
                    response -> {
                        var topic = ((ProduceResponse) response).responses().getFirst();
                        assertEquals(0, topic.partitionResponses().getFirst().errorCode());
                        acknowledged.run();
                    },
                    why -> cluster.world.fail(new IllegalStateException(why)));
        }

        /** Sends records at random times without waiting for responses, and returns their sorted latencies. */
        List<Long> produceAtRandom(List<Integer> to, int count, int perSecond) {
            List<Long> latencies = new ArrayList<>();
            long atNanos = 0;
            for (int i = 0; i < count; i++) {
                atNanos += (long) (cluster.random.nextExponential() * 1e9 / perSecond);
                int partition = to.get(cluster.random.nextInt(to.size()));
                client.after(atNanos, () -> {
                    long sentNanos = client.nowNanos();
                    produce(partition, () -> latencies.add(client.nowNanos() - sentNanos));
                });
            }
            cluster.await("all records are acknowledged", 60_000, () -> latencies.size() == count);
            return latencies.stream().sorted().toList();
        }

        List<Integer> allPartitions() {
            return IntStream.range(0, partitions).boxed().toList();
        }
    }

    /** The floor is the client's round trip, one round trip to the followers, and one fsync. */
    @ParameterizedTest
    @CsvSource({
        "1000, 2000, 1, 20",
        "1000, 2000, 1, 1000",
        "1000, 2000, 6, 1000",
        "1000, 2000, 1, 10000",
        "1000, 2000, 6, 10000",
        "40000, 2000, 1, 100",
        "40000, 2000, 6, 1000",
        "40000, 100, 1, 3000"
    })
    void anAcknowledgementTakesLittleMoreThanItsFloor(
            long roundTripMicros, long fsyncMicros, int partitions, int perSecond) {
        var fixture = new Fixture(
                roundTripMicros * MICROS, fsyncMicros * MICROS, partitions, Map.of("log.journal.bytes", "16777216"));
        long floorNanos = (2 * roundTripMicros + fsyncMicros) * MICROS;
        int count = Math.max(100, perSecond / (roundTripMicros > 1000 ? 2 : 10));
        fixture.produceAtRandom(fixture.allPartitions(), count, perSecond);
        List<Long> latencies = fixture.produceAtRandom(fixture.allPartitions(), count, perSecond);

        assertTrue(latencies.getFirst() >= floorNanos, "a record was acknowledged before a follower's fsync");
        double median = latencies.get(count / 2) / (double) floorNanos;
        assertTrue(median <= 1.2, () -> "the median is " + median + " times the floor");
    }

    /** Two messages with the client, and for each follower a response and the request that reports its fsync. */
    @ParameterizedTest
    @CsvSource({"100", "1000"})
    void aLoneRecordCostsSixMessages(long roundTripMicros) {
        var fixture = new Fixture(roundTripMicros * MICROS, 100 * MICROS, 1, Map.of());
        fixture.produceAtRandom(List.of(0), 50, 2_000);
        long before = fixture.cluster.world.streams().delivered();
        int count = 100;
        for (int i = 0; i < count; i++) {
            fixture.produceAtRandom(List.of(0), 1, 10_000);
        }
        long messages = fixture.cluster.world.streams().delivered() - before;
        assertTrue(messages < 6.5 * count, () -> messages + " messages");
    }

    /** One chunk per round trip would take 20 s. */
    @Test
    void aFollowerCatchesUpOverALongLinkWhileProducersWait() {
        int chunks = 500;
        var fixture = new Fixture(40 * MS, 100 * MICROS, 4, Map.of("replica.fetch.max.bytes", "" + RECORD_BYTES));
        ScriptedCluster cluster = fixture.cluster;
        int old = 0;
        int live = 3;
        assertEquals(fixture.leader(old), fixture.leader(live));
        var at = new SimPartition(TOPIC, old);
        SimHost follower = cluster.replicas(at).getLast();
        follower.stop();
        cluster.await("the follower is down", 60_000, () -> !follower.isUp());
        fixture.produceAtRandom(List.of(old), chunks, 300);

        follower.start();
        var liveAt = new SimPartition(TOPIC, live);
        cluster.await(
                "the follower has the partition without a backlog",
                60_000,
                () -> cluster.partition(liveAt).isr().size() == 3);
        long startNanos = fixture.client.nowNanos();
        while (cluster.partition(at).isr().size() < 3) {
            fixture.produceAtRandom(List.of(live), 10, 100);
        }
        long elapsedMs = (fixture.client.nowNanos() - startNanos) / MS;
        assertTrue(elapsedMs < 3_500, () -> "catching up took " + elapsedMs + " ms");
    }
}
