package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.health.GrayFailureStatus;
import io.odradek.broker.health.ReplicaHealth;
import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@VirtualTime
final class GrayFailureTest {
    private static final SimPartition AT = new SimPartition("t", 0);

    private final ScriptedCluster cluster = new ScriptedCluster(1, Map.of(), BugHooks.NONE);

    private SimHost leaderOfNewTopic(int replicas) {
        cluster.createTopic("t", 1, replicas, Map.of());
        cluster.produce(AT, 200);
        return cluster.replicas(AT).getFirst();
    }

    private static GrayFailureStatus status(SimHost host) {
        return Objects.requireNonNull(host.broker()).health().status();
    }

    private SimHost activeController() {
        return cluster.hosts.stream()
                .filter(host -> Objects.requireNonNull(host.controller()).active())
                .findFirst()
                .orElseThrow();
    }

    private void demote(SimHost host, PermanentFault fault) {
        fault.inflict(cluster, host);
        cluster.await("it is demoted", 10_000, () -> status(host).isDemoted());
        cluster.run(1_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"SLOW_DISK", "FULL_DISK", "UNREACHABLE_BY_FOLLOWERS"})
    void leadershipReturnsOnlyAfterTheFaultEvenIfTheControllerChanges(PermanentFault fault) {
        SimHost degraded = leaderOfNewTopic(3);
        demote(degraded, fault);
        PartitionImage demoted = cluster.partition(AT);
        assertFalse(demoted.isr().contains(degraded.id()));
        assertEquals(1, status(degraded).readinessProblems().size());
        assertEquals(List.of(), status(degraded).livenessProblems());
        assertEquals(
                List.of(),
                new ReplicaHealth(LatestMetadata.of(cluster.hosts).orElseThrow(), degraded.id())
                        .stopProblems(_ -> IsrRequirement.ofReplicas(2)));

        SimHost active = activeController();
        Objects.requireNonNull(active.controller()).raft().transferLeadership(() -> {});
        cluster.run(60_000);
        assertEquals(demoted, cluster.partition(AT));

        degraded.delayIo(0);
        degraded.disk().capacity(Long.MAX_VALUE);
        cluster.world.streams().heal();
        cluster.await("it leads again", 20_000, () -> cluster.partition(AT).leader() == degraded.id());
        cluster.verify(AT);
    }

    @Test
    void aLeaderWhoseAppendsFailGivesUpLeadershipAlthoughItsProbeSucceeds() {
        SimHost leader = leaderOfNewTopic(3);
        leader.brokerDisk()
                .fail(Errno.EDQUOT, 0, Long.MAX_VALUE, path -> path.toString().endsWith(".log"));
        cluster.produce(AT, 8_000);
        assertEquals(1, status(leader).readinessProblems().size());
        assertFalse(cluster.partition(AT).isr().contains(leader.id()));
        cluster.verify(AT);
    }

    /** Returns t-0. Broker 4 is the preferred leader of t-0 and t-1, and its log directory of t-1 rejects writes. */
    private static ScriptedPartition besideAFaultyDirectory(TieredScript script) {
        var configs = Map.of("remote.storage.enable", "false", "min.insync.replicas", "1");
        ScriptedPartition events = script.createTopic("t", List.of(List.of(4, 5), List.of(4, 5)), configs)
                .getFirst();
        events.fill(5);
        Path healthy =
                Objects.requireNonNull(events.replica(4).log().directory().getParent());
        script.host(4).brokerDisk().fail(Errno.EDQUOT, 0, Long.MAX_VALUE, path -> !path.startsWith(healthy));
        script.await("it is demoted", () -> status(script.host(4)).isDemoted());
        script.run(2_000);
        return events;
    }

    @Test
    void aFaultyDirectoryGivesUpOnlyItsOwnLeaderships() {
        var script = new TieredScript(Map.of(), 5, 2);
        ScriptedPartition events = besideAFaultyDirectory(script);
        ScriptedPartition faulty = script.partition("t", 1);
        assertEquals(List.of(5), faulty.state().isr());
        String problem = status(script.host(4)).readinessProblems().getFirst();
        assertTrue(problem.contains("[" + faulty.replica(4).log().directory().getParent() + "]"), problem);
        for (int id = 1; id <= 3; id++) {
            Objects.requireNonNull(script.host(id).controller()).raft().transferLeadership(() -> {});
            script.run(5_000);
        }
        events.fill(5);
        assertEquals(4, events.leader());
        assertEquals(0, events.state().leaderEpoch());
        assertEquals(ScriptedPartition.valuesAt(0, 10), events.values(false));
    }

    @Test
    void aFollowerInAHealthyDirectoryHasTheUsualLagLimitAndCanBeElected() {
        var script = new TieredScript(Map.of("replica.lag.time.max.ms", "30000"), 5, 2);
        ScriptedPartition events = besideAFaultyDirectory(script);
        events.moveLeaderTo(5);
        script.host(4).pause();
        events.produceUncommitted("late");
        script.run(1_000);
        assertTrue(events.state().isr().contains(4));
        script.host(4).resume();
        events.moveLeaderTo(4);
        assertTrue(status(script.host(4)).isDemoted());
    }

    @Test
    void anActiveControllerWithAHungDiskHandsOverAndIsNotLive() {
        leaderOfNewTopic(3);
        SimHost degraded = activeController();
        demote(degraded, PermanentFault.HUNG_DISK);
        cluster.run(30_000);
        assertTrue(activeController().id() != degraded.id());
        assertEquals(1, status(degraded).livenessProblems().size());
    }

    @Test
    void equallySlowDisksChangeNothing() {
        leaderOfNewTopic(3);
        PartitionImage before = cluster.partition(AT);
        cluster.hosts.forEach(host -> PermanentFault.SLOW_DISK.inflict(cluster, host));
        cluster.run(20_000);
        assertTrue(cluster.hosts.stream().noneMatch(host -> status(host).isDemoted()));
        assertEquals(before, cluster.partition(AT));
    }

    @Test
    void latencySpikesChangeNothing() {
        SimHost host = leaderOfNewTopic(3);
        PartitionImage before = cluster.partition(AT);
        for (int spike = 0; spike < 5; spike++) {
            PermanentFault.SLOW_DISK.inflict(cluster, host);
            cluster.run(1_000);
            host.delayIo(0);
            cluster.run(7_000);
        }
        assertEquals(before, cluster.partition(AT));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aSlowReplicaStaysInAnIsrThatNeedsIt(int replicas) {
        demote(leaderOfNewTopic(replicas), PermanentFault.SLOW_DISK);
        assertEquals(replicas, cluster.partition(AT).isr().size());
        assertEquals(cluster.replicas(AT).getLast().id(), cluster.partition(AT).leader());
    }

    @Test
    void aSlowReplicaRejoinsWhenAnotherDies() {
        SimHost degraded = leaderOfNewTopic(3);
        demote(degraded, PermanentFault.SLOW_DISK);
        cluster.hosts.stream()
                .filter(host -> host.id() != degraded.id()
                        && host.id() != activeController().id())
                .findFirst()
                .orElseThrow()
                .kill();
        cluster.run(30_000);
        assertTrue(cluster.partition(AT).isr().contains(degraded.id()), cluster.partition(AT)::toString);
    }
}
