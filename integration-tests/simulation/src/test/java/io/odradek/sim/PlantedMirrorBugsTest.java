package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TransactionAttempt;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.plant.PlantedMirrorBug;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Verifies that one scripted failover and failback exposes each {@link PlantedMirrorBug}, with any seed. */
@VirtualTime
final class PlantedMirrorBugsTest {
    private static final int SEEDS = 2;
    private static final String ALL = ".*";

    @Test
    void theScenarioPassesWithoutABug() {
        Seeds.stream(SEEDS)
                .forEach(seed -> assertDoesNotThrow(() -> run(seed, BugHooks.NONE), "-Dodradek.seed=" + seed));
    }

    @ParameterizedTest
    @EnumSource
    void aCheckerDetectsTheBug(PlantedMirrorBug bug) {
        Seeds.stream(SEEDS).forEach(seed -> {
            var found = assertThrows(Violation.class, () -> run(seed, bug), "-Dodradek.seed=" + seed);
            assertTrue(bug.explains(found.toString()), "-Dodradek.seed=" + seed + ": " + found);
        });
    }

    private static void run(long seed, BugHooks bugs) {
        var random = new SplittableRandom(seed);
        var world = new FaultFreeWorld(random, _ -> {}, bugs);
        var a = new MirrorSite(world, random.split(), 0, Map.of());
        var b = new MirrorSite(world, random.split(), 1, Map.of());
        var faults = new MirrorFaults(world, random.split(), a, b);
        a.awaitInSync();
        b.awaitInSync();
        MirrorWorkload.createTopics(a);
        writeUntilACommit(a, random, 0);
        b.createMirror(a, Map.of());
        b.alter(MirrorAction.START, ALL, false);
        awaitCopy(b, a);

        // The mirror copies a transaction after its last cut.
        b.run(2_000);
        b.configureMirror(MirrorAction.ALTER, Map.of("sync.interval.ms", "600000"));
        b.run(2_000);
        MirrorWorkload late = writeUntilACommit(a, random, 1);
        awaitCopy(b, a);
        faults.separate(true);
        Map<SimPartition, Long> standby = MirrorWorkload.readOnStandby(b);
        stop(b, true);
        MirrorChecker.transactionsAreWhole(b, a, late, true);
        MirrorChecker.standbyGroupSkipsNothing(b, standby);
        MirrorChecker.noProducerIdCollides(b);

        // Both clusters write a record at the first offset that they do not share.
        for (MirrorSite site : List.of(a, b)) {
            var _ = site.produce(MirrorWorkload.PURGED, 0, site.batch(1, null, site.name));
        }
        faults.separate(false);
        MirrorChecker.formerOwnerIsFenced(a);
        a.createMirror(b, Map.of());
        a.alter(MirrorAction.START, ALL, true);
        a.run(2_000);
        stop(a, false);
        MirrorChecker.stoppedCopyMatches(a, b, true);
    }

    /** Until the idempotent producer has written to both its partitions, and a transaction has committed an offset. */
    private static MirrorWorkload writeUntilACommit(MirrorSite site, SplittableRandom random, int era) {
        var workload = new MirrorWorkload(site, random.split(), era);
        site.await(() -> workload.acknowledged.size() == 2
                        && workload.transactions.stream()
                                .flatMap(producer -> producer.attempts().stream())
                                .anyMatch(attempt -> attempt.commitsOffset()
                                        && attempt.outcome() == TransactionAttempt.Outcome.COMMITTED)
                ? ""
                : "the workload has not committed");
        workload.end();
        return workload;
    }

    private static void awaitCopy(MirrorSite copy, MirrorSite source) {
        MirrorWorkload.TOPICS.forEach(topic -> copy.awaitCopy(source, topic));
    }

    private static void stop(MirrorSite site, boolean force) {
        site.alter(MirrorAction.STOP, ALL, force);
        site.awaitState(ALL, MirrorState.STOPPED);
    }
}
