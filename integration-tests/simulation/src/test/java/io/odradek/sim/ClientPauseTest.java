package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.ControllerCore;
import io.odradek.log.io.SimDisk;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.GroupEvent;
import io.odradek.sim.client.GroupMember;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.PartitionMover;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Bounds how long clients wait when a node is lost, with the default timeouts. The cluster tests inject the same faults
 * into processes, and check only what does not depend on the machine's speed.
 */
@VirtualTime
final class ClientPauseTest {
    private static final long MS = 1_000_000;
    private static final int CLIENT_TIMEOUT_MS = 30_000;

    /** Includes the return of the preferred leaders, 5 s after a broker is unfenced. */
    private static final long SETTLE_MS = 6_000;

    private static final List<SimPartition> PARTITIONS =
            IntStream.range(0, 4).mapToObj(p -> new SimPartition("t", p)).toList();

    enum Victim {
        ACTIVE_CONTROLLER,
        OTHER_NODE;

        SimHost in(ScriptedCluster cluster) {
            return cluster.hosts.stream()
                    .filter(host -> isActiveController(host) == (this == ACTIVE_CONTROLLER))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @ParameterizedTest
    @EnumSource
    void writesWaitUnderASecondWhenANodeIsKilledAndReturns(Victim victim) {
        ScriptedCluster cluster = cluster(3, 1);
        assertWritesWaitUnder(1_000, cluster, () -> loseAndRestart(cluster, victim.in(cluster), SimHost::kill));
    }

    @ParameterizedTest
    @EnumSource
    void writesWaitUnderHalfASecondWhenANodeShutsDownAndReturns(Victim victim) {
        ScriptedCluster cluster = cluster(3, 1);
        assertWritesWaitUnder(500, cluster, () -> loseAndRestart(cluster, victim.in(cluster), SimHost::stop));
    }

    @ParameterizedTest
    @EnumSource
    void aFrozenLeaderIsReplacedLongBeforeItsSessionExpires(Victim victim) {
        ScriptedCluster cluster = cluster(3, 1);
        SimHost frozen = victim.in(cluster);
        assertTrue(leads(cluster, frozen));
        frozen.pause();
        cluster.await(
                "other nodes lead",
                3_500,
                () -> LatestMetadata.of(cluster.hosts).isPresent() && !leads(cluster, frozen));
    }

    @Test
    void writesWaitUnderTwoSecondsWhenALogDirectoryFails() {
        ScriptedCluster cluster = cluster(4, 2);
        SimHost broker = cluster.hosts.getLast();
        assertWritesWaitUnder(2_000, cluster, () -> {
            broker.disk().failNext(SimDisk.Operation.WRITE, 1);
            cluster.await("a log directory fails", 1_000, broker::hasFailedDirectory);
            cluster.run(2_000);
        });
    }

    @Test
    void writesWaitUnderASecondWhilePartitionsAreReassigned() {
        ScriptedCluster cluster = cluster(4, 1);
        var mover = new PartitionMover(cluster.client(), cluster.history, PARTITIONS, List.of(1, 2, 3, 4), 3, 500);
        assertWritesWaitUnder(1_000, cluster, () -> {
            mover.begin();
            cluster.run(5_000);
            mover.settle();
            cluster.awaitInSync();
        });
        assertTrue(mover.outcomes().getOrDefault("partition reassigned: NONE", 0L) >= 5, mover.outcomes()::toString);
    }

    @Test
    void metadataIsWrittenAgainWithinHalfASecondOfTheActiveControllersDeath() {
        ScriptedCluster cluster = cluster(3, 1);
        var admin = new TopicAdmin(cluster.client(), cluster.history);
        List<Long> waitsMs = new ArrayList<>();
        for (int kill = 0; kill < 10; kill++) {
            SimHost active = Victim.ACTIVE_CONTROLLER.in(cluster);
            long killedMs = nowMs(cluster);
            int before = waitsMs.size();
            active.kill();
            admin.configureGroup(
                    "g" + kill,
                    Map.of("share.isolation.level", "read_committed"),
                    () -> waitsMs.add(nowMs(cluster) - killedMs));
            cluster.await("the config is changed", 10_000, () -> waitsMs.size() > before);
            active.start();
            cluster.awaitInSync();
        }
        waitsMs.sort(null);
        assertTrue(waitsMs.get(5) < 500, waitsMs::toString);
    }

    /** The member commits only every 0.2 to 1.7 s, and its first commit after the kill may fail. */
    @ParameterizedTest
    @EnumSource
    void offsetsAreCommittedAgainSoonAfterTheCoordinatorIsKilled(GroupEvent.Protocol protocol) {
        ScriptedCluster cluster = cluster(3, 1);
        List<String> commits = new ArrayList<>();
        var history = new ClientHistory() {
            @Override
            public void onGroupEvent(GroupEvent event) {
                if (event instanceof GroupEvent.CommitCompleted commit && commit.accepted()) {
                    commits.add(commit.id());
                }
            }
        };
        producer(cluster).begin();
        new GroupMember("g", 0, false, protocol, List.of("t"), 0, history, cluster::client).begin();
        cluster.await("the first commit", 20_000, () -> !commits.isEmpty());
        cluster.run(100);

        cluster.hosts
                .get(cluster.partition(new SimPartition("__consumer_offsets", 0))
                                .leader()
                        - 1)
                .kill();
        // A response may still be on its way.
        cluster.run(10);
        commits.clear();
        cluster.await("the next commit", 4_000, () -> !commits.isEmpty());
    }

    private static ScriptedCluster cluster(int brokers, int logDirs) {
        var cluster = new ScriptedCluster(1, Map.of(), BugHooks.NONE, brokers, logDirs);
        cluster.createTopic("t", PARTITIONS.size(), 3, Map.of());
        return cluster;
    }

    private static IdempotentProducer producer(ScriptedCluster cluster) {
        return new IdempotentProducer(cluster.client(), cluster.history, PARTITIONS, 5, 100 * MS, CLIENT_TIMEOUT_MS);
    }

    private static void assertWritesWaitUnder(long limitMs, ScriptedCluster cluster, Runnable fault) {
        IdempotentProducer producer = producer(cluster);
        producer.begin();
        cluster.await("the producer sends a record", 5_000, () -> !producer.isDone());
        cluster.run(500);
        fault.run();
        producer.end();
        cluster.await("every write is acknowledged", limitMs, producer::isDone);
        long waitedMs = producer.longestWaitNanos() / MS;
        assertTrue(waitedMs < limitMs, () -> "a write waited for " + waitedMs + " ms");
    }

    private static void loseAndRestart(ScriptedCluster cluster, SimHost victim, Consumer<SimHost> loss) {
        assertTrue(leads(cluster, victim));
        loss.accept(victim);
        cluster.await("the node is down", 10_000, () -> !victim.isUp());
        cluster.run(4_000);
        victim.start();
        cluster.awaitInSync();
        cluster.run(SETTLE_MS);
        assertTrue(leads(cluster, victim));
    }

    private static boolean leads(ScriptedCluster cluster, SimHost host) {
        return PARTITIONS.stream().anyMatch(at -> cluster.partition(at).leader() == host.id());
    }

    static boolean isActiveController(SimHost host) {
        ControllerCore controller = host.controller();
        return controller != null && controller.active();
    }

    private static long nowMs(ScriptedCluster cluster) {
        return cluster.world.scheduler().nowNanos() / MS;
    }
}
