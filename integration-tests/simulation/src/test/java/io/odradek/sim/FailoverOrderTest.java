package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.ControllerCore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the order in which partitions leave a dead node, from the brokers' usage reports to the controller's batches. */
@VirtualTime
final class FailoverOrderTest {
    private static final int IDLE = 60;

    private final ScriptedCluster cluster =
            new ScriptedCluster(1, Map.of("broker.fencing.batch.partitions", "5"), BugHooks.NONE);

    @Test
    void aWrittenPartitionLeavesTheDeadControllerNodeBeforeAnyIdleOne() {
        cluster.createTopic("idle", IDLE, 3, Map.of());
        cluster.createTopic("busy", 3, 3, Map.of());
        var written = new SimPartition("busy", 2);
        cluster.produce(written, 1_000);
        SimHost victim = cluster.hosts.stream()
                .filter(FailoverOrderTest::isActiveController)
                .findFirst()
                .orElseThrow();

        victim.kill();
        cluster.await("the written partition changes", 10_000, () -> remaining("busy", victim) < 3);
        assertFalse(cluster.partition(written).isr().contains(victim.id()));
        assertEquals(2, remaining("busy", victim));
        assertEquals(IDLE, remaining("idle", victim));

        // 12 slices take less than the heartbeat interval, because the brokers confirm each at once.
        cluster.await("the first slice", 10_000, () -> remaining("idle", victim) + remaining("busy", victim) < IDLE);
        cluster.await("the broker is fenced", 300, () -> {
            assertNoLeaderProposesAnIsr();
            return isFenced(victim);
        });
        for (int ms = 0; ms < 500; ms++) {
            cluster.run(1);
            assertNoLeaderProposesAnIsr();
        }
        assertEquals(0, remaining("idle", victim));

        cluster.produce(written, 200);
        victim.start();
        cluster.awaitInSync();
        cluster.verify(written);
        assertTrue(cluster.partition(written).isr().contains(victim.id()));
    }

    @Test
    void aBrokerThatResumesWhileItIsDrainedRejoinsEveryIsr() {
        cluster.createTopic("idle", IDLE, 3, Map.of());
        SimHost victim = cluster.hosts.stream()
                .filter(host -> !isActiveController(host))
                .findFirst()
                .orElseThrow();

        victim.pause();
        cluster.await("two slices", 10_000, () -> remaining("idle", victim) <= IDLE - 10);
        victim.resume();
        cluster.await("it is in every ISR", 2_000, () -> {
            assertFalse(isFenced(victim));
            return remaining("idle", victim) == IDLE;
        });
    }

    /** Such a proposal would add the dead broker back, and the high watermark would wait for it meanwhile. */
    private void assertNoLeaderProposesAnIsr() {
        ReplicaInspector.each(
                cluster.hosts, (_, replica) -> assertTrue(replica.replica().hasNoPendingProposal(), replica::name));
    }

    private boolean isFenced(SimHost host) {
        return Objects.requireNonNull(image().brokers().get(host.id())).fenced();
    }

    private static boolean isActiveController(SimHost host) {
        ControllerCore controller = host.controller();
        return controller != null && controller.active();
    }

    private ClusterImage image() {
        return ReplicaInspector.committed(cluster.hosts).orElseThrow();
    }

    private long remaining(String topic, SimHost victim) {
        return image().topic(topic).orElseThrow().partitions().stream()
                .filter(partition -> partition.isr().contains(victim.id()))
                .count();
    }
}
