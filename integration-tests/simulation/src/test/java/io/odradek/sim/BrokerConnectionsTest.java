package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.sim.node.BugHooks;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two brokers have few connections, however many event loops they have, and what is slow on one does not delay the rest. */
@VirtualTime
final class BrokerConnectionsTest {
    private static final Map<String, String> UNTIERED = Map.of("remote.storage.enable", "false");
    private static final int PARTITIONS = 40;
    private static final int BATCH_BYTES = 16_000;
    private static final long SLOW_LINK_BYTES_PER_SECOND = 1_000_000;

    private static TieredScript script(String loops, int fetchers) {
        return new TieredScript(Map.of(
                "num.network.threads", loops,
                "num.replica.fetchers", Integer.toString(fetchers),
                "transaction.state.log.num.partitions", "12",
                "log.roll.ms", "600000",
                "log.journal.bytes", "16777216",
                "replica.lag.time.max.ms", "30000"));
    }

    private static List<ScriptedPartition> createTopic(
            TieredScript script, String name, int partitions, List<Integer> replicas) {
        return script.createTopic(name, Collections.nCopies(partitions, replicas), UNTIERED);
    }

    private static int connections(TieredScript script, int from, int to) {
        return script.cluster.world.streams().connections(from, to, "kafka");
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "32, 1, 1", "32, 3, 3", "2, 3, 2", "{id}, 1, 1"})
    void aFollowerHasAtMostOneConnectionForEachReplicaFetcher(String loops, int fetchers, int expected) {
        TieredScript script = script(loops, fetchers);
        createTopic(script, "t", PARTITIONS, List.of(1, 2, 3)).forEach(partition -> partition.produce(null, "a"));

        assertEquals(expected, connections(script, 2, 1));
        assertEquals(expected, connections(script, 3, 1));
    }

    @Test
    void theNumberOfFetchersChangesAtRunTime() {
        TieredScript script = script("8", 1);
        List<ScriptedPartition> partitions = createTopic(script, "t", PARTITIONS, List.of(1, 2, 3));
        for (int fetchers : new int[] {4, 2, 8, 1}) {
            script.configureBrokers(Map.of("num.replica.fetchers", Integer.toString(fetchers)));
            long startMs = script.nowMs();
            partitions.forEach(partition -> partition.produce(null, "a"));

            assertTrue(script.nowMs() - startMs < 1_000, "replication paused");
            assertEquals(fetchers, connections(script, 2, 1));
        }
        partitions.forEach(partition -> assertEquals(3, partition.state().isr().size()));
    }

    /** One for replication, one for markers and one for the verification of transactions. */
    @Test
    void transactionsAddTwoConnections() {
        TieredScript script = script("16", 1);
        List<ScriptedPartition> partitions = createTopic(script, "t", 24, List.of(1, 2, 3));
        for (ScriptedPartition partition : partitions) {
            ScriptedProducer producer = script.producer("t" + partition.at.partition());
            producer.send(partition, "a");
            producer.commit();
        }
        script.run(100);

        assertEquals(2, connections(script, 2, 1));
        assertEquals(2, connections(script, 1, 2));
    }

    /** Broker 4 follows only one partition, and has stopped. */
    @Test
    void aMarkerThatWaitsForAFollowerDelaysNoOtherTransaction() {
        var script = new TieredScript(
                Map.of(
                        "transaction.state.log.replication.factor", "1",
                        "transaction.state.log.min.isr", "1",
                        "broker.session.timeout.ms", "30000",
                        "replica.lag.time.max.ms", "30000"),
                4,
                1);
        ScriptedProducer waiting = script.producer("waiting");
        ScriptedProducer other = script.producer("other");
        int stopped = script.coordinator(1, "waiting") == 4 ? 3 : 4;
        ScriptedPartition stuck =
                createTopic(script, "stuck", 1, List.of(1, stopped)).getFirst();
        ScriptedPartition healthy =
                createTopic(script, "healthy", 1, List.of(1, 2)).getFirst();
        waiting.send(stuck, "a");
        script.cluster.world.streams().block(stopped, 1, "kafka");
        waiting.commit();

        long startMs = script.nowMs();
        for (int i = 0; i < 3; i++) {
            other.send(healthy, "b");
            other.commit();
        }
        assertEquals(List.of("b", "b", "b"), healthy.values(true));
        assertTrue(script.nowMs() - startMs < 1_000, () -> "they took " + (script.nowMs() - startMs) + " ms");
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 400", "1, 40, 10", "8, 40, 10"})
    void replicasThatCatchUpOverASlowLinkDelayNoOtherPartition(String loops, int count, int batchesEach) {
        TieredScript script = script(loops, 1);
        ScriptedPartition quiet = createTopic(script, "quiet", 1, List.of(1, 2)).getFirst();
        List<ScriptedPartition> lagging = createTopic(script, "lagging", count, List.of(1, 3));
        lagging.forEach(partition -> {
            for (int i = 0; i < batchesEach; i++) {
                partition.produce(null, "x".repeat(BATCH_BYTES));
            }
        });
        script.cluster.world.streams().bandwidth(SLOW_LINK_BYTES_PER_SECOND);
        long sentBefore = replicationBytesOut(script);
        long startMs = script.nowMs();
        lagging.forEach(partition -> partition.reassign(List.of(1, 3, 2)));

        long bytes = (long) count * batchesEach * BATCH_BYTES;
        long deadlineMs = startMs + 1_500 + 1_200 * bytes / SLOW_LINK_BYTES_PER_SECOND;
        while (lagging.stream().anyMatch(partition -> partition.state().isr().size() < 3)) {
            requirePromptAcknowledgement(script, quiet);
            assertTrue(script.nowMs() < deadlineMs, "the link is not used fully");
        }
        assertEquals(1, (replicationBytesOut(script) - sentBefore) / (double) bytes, 0.02);
    }

    /** Producers with acks=1 write more than the link carries, while the follower is still in sync. */
    @ParameterizedTest
    @ValueSource(strings = {"1", "8"})
    void partitionsThatOutrunASlowLinkDelayNoOther(String loops) {
        TieredScript script = script(loops, 1);
        ScriptedPartition quiet = createTopic(script, "quiet", 1, List.of(1, 2)).getFirst();
        List<ScriptedPartition> busy = createTopic(script, "busy", 10, List.of(1, 2));
        script.cluster.world.streams().bandwidth(SLOW_LINK_BYTES_PER_SECOND);
        for (int round = 0; round < 8; round++) {
            for (int i = 0; i < 5; i++) {
                for (ScriptedPartition partition : busy) {
                    var _ = partition.startProduce(1, (short) 1, "x".repeat(BATCH_BYTES));
                }
            }
            script.run(200);
            if (round >= 2) {
                requirePromptAcknowledgement(script, quiet);
            }
        }
    }

    /** Handling partition 0 throws, because a field is missing that the codec always sets. */
    @Test
    void aBugInOnePartitionIsRetriedWithABackoffAndStopsNoOther() {
        var broken = new AtomicBoolean();
        var script = new TieredScript(Map.of(), 3, 1, new BugHooks() {
            @Override
            @SuppressWarnings("NullAway") // The null is the planted bug.
            public Response onPeerResponse(int host, Response response) {
                if (!(response instanceof FetchResponse fetch) || !broken.get()) {
                    return response;
                }
                return fetch.withResponses(fetch.responses().stream()
                        .map(topic -> topic.withPartitions(topic.partitions().stream()
                                .map(data -> data.partitionIndex() == 0
                                        ? data.toBuilder().divergingEpoch(null).build()
                                        : data)
                                .toList()))
                        .toList());
            }
        });
        List<ScriptedPartition> partitions = createTopic(script, "t", 2, List.of(1, 2));
        broken.set(true);
        var stuck = partitions.get(0).startProduce(1, (short) -1, "a");
        var other = partitions.get(1).startProduce(1, (short) -1, "b");
        int failures = 0;
        for (long startMs = script.nowMs(); script.nowMs() - startMs < 1_000 && failures < 100; ) {
            try {
                script.run(10);
            } catch (RuntimeException _) {
                failures++;
            }
        }
        assertEquals(10, failures, 2);
        assertTrue(other.isDone() && !stuck.isDone());

        broken.set(false);
        assertEquals(0, script.await(stuck).errorCode());
    }

    /** It pauses first, because the link must also be free for a partition that has been silent. */
    private static void requirePromptAcknowledgement(TieredScript script, ScriptedPartition quiet) {
        script.run(1_100);
        long sentMs = script.nowMs();
        quiet.produce(null, "small");
        long waitedMs = script.nowMs() - sentMs;
        assertTrue(waitedMs < 500, () -> "the quiet partition waited " + waitedMs + " ms");
    }

    private static long replicationBytesOut(TieredScript script) {
        return script
                .await(script.broker(1)
                        .replicas()
                        .gather(replicas -> replicas.traffic().totals().replicationBytesOut()))
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
