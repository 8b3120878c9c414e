package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A new replica is copied no faster than the leader or follower replication quota allows, and other partitions are not
 * delayed (KIP-73).
 */
@VirtualTime
final class ThrottledReplicationTest {
    private static final int BATCHES = 80;
    private static final int BATCH_BYTES = 50_000;
    private static final String VALUE = "x".repeat(BATCH_BYTES);
    private static final long RATE = 400_000;
    private static final int SECONDS = 2;

    /** Allows for 100 ms of quota per event loop, and one batch. */
    private static final long SLACK = 2 * RATE / 10 + BATCH_BYTES;

    private final TieredScript script = new TieredScript();

    @ParameterizedTest
    @CsvSource({
        "leader.replication.throttled, 0:1, 1",
        "follower.replication.throttled, 0:3, 3",
        "follower.replication.throttled, *, 3"
    })
    void newReplicaIsCopiedAtTheQuotaRate(String quota, String replicas, int broker) {
        ScriptedPartition other = createTopic("other", List.of(1, 2, 3), quota, "");
        ScriptedPartition moving = createTopic("moving", List.of(1, 2), quota, replicas);
        for (int i = 0; i < BATCHES; i++) {
            moving.produce(null, VALUE);
        }
        long startMs = script.nowMs();
        // Set only now, because an unused quota accumulates for one window.
        setRate(broker, quota, RATE);
        moving.reassign(List.of(1, 2, 3));
        while (script.nowMs() - startMs < SECONDS * 1_000) {
            long sentMs = script.nowMs();
            other.produce(null, "small");
            assertTrue(script.nowMs() - sentMs < 50, "another partition waited");
            long allowed = RATE * (script.nowMs() - startMs) / 1_000 + SLACK;
            assertTrue(copied(moving) <= allowed, () -> copied(moving) + " bytes were copied, not " + allowed);
        }
        assertEquals(3, other.state().isr().size());
        assertTrue(copied(moving) >= RATE * SECONDS - SLACK, () -> "only " + copied(moving) + " bytes were copied");
        var throttled = script.broker(broker).replicas();
        assertTrue(Math.max(throttled.leaderThrottledRate(), throttled.followerThrottledRate()) > RATE / 2.0);

        setRate(broker, quota, Long.MAX_VALUE);
        script.cluster.await(
                "the replica catches up without the quota",
                1_000,
                () -> moving.state().isr().size() == 3);
        assertEquals((long) BATCHES * BATCH_BYTES, copied(moving));
    }

    @ParameterizedTest
    @CsvSource({"leader.replication.throttled, 1", "follower.replication.throttled, 2"})
    void inSyncFollowerIsNeverThrottled(String quota, int broker) {
        setRate(broker, quota, 10);
        ScriptedPartition partition = createTopic("insync", List.of(1, 2), quota, "*");
        long startMs = script.nowMs();
        for (int i = 0; i < 20; i++) {
            partition.produce(null, VALUE);
        }
        assertTrue(script.nowMs() - startMs < 1_000, "the producer waited for the quota");
        assertEquals(2, partition.state().isr().size());
    }

    private ScriptedPartition createTopic(String name, List<Integer> brokers, String quota, String throttledReplicas) {
        var configs = Map.of("remote.storage.enable", "false", quota + ".replicas", throttledReplicas);
        return script.createTopic(name, List.of(brokers), configs).getFirst();
    }

    private void setRate(int broker, String quota, long bytesPerSecond) {
        var configs = Map.of(quota + ".rate", Long.toString(bytesPerSecond));
        assertEquals(
                ErrorCode.NONE, script.alterConfigs(TieredScript.BROKER_RESOURCE, Integer.toString(broker), configs));
    }

    private static long copied(ScriptedPartition partition) {
        return partition
                        .findReplica(3)
                        .map(replica -> replica.log().logEndOffset())
                        .orElse(0L)
                * BATCH_BYTES;
    }
}
