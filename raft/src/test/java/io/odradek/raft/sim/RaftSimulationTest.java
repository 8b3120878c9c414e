package io.odradek.raft.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Runs the simulation for many seeds. */
@VirtualTime
final class RaftSimulationTest {

    @Test
    void everySeedKeepsTheSafetyPropertiesAndConverges() {
        long applied = 0;
        Map<String, Long> events = new TreeMap<>();
        long begun = System.nanoTime();
        List<RaftSimulation.Outcome> outcomes = Seeds.stream(300)
                .mapToObj(seed -> new RaftSimulation(seed).run())
                .toList();
        for (RaftSimulation.Outcome outcome : outcomes) {
            applied += outcome.applied();
            outcome.events().forEach((event, times) -> events.merge(event, times, Long::sum));
        }
        int count = outcomes.size();
        double seconds = (System.nanoTime() - begun) / 1e9;
        System.out.printf(
                "%d seeds from %d in %.1f s, %d entries agreed on: %s%n",
                count, Seeds.first(), seconds, applied, events);
        if (Seeds.replayed().isEmpty()) {
            assertTrue(applied > count * 1000L, "too few entries were applied: " + applied);
            assertEverythingHappened(events.keySet());
        }
    }

    /** A run in which something never happens proves nothing about it. */
    private static void assertEverythingHappened(Set<String> seen) {
        Set<String> expected = new TreeSet<>();
        addKinds(Input.class, expected);
        addKinds(Output.class, expected);
        // The simulation never corrupts a snapshot in transit; SnapshotTest does.
        expected.remove("SnapshotDamaged");
        expected.removeAll(seen);
        assertTrue(expected.isEmpty(), "never happened: " + expected);
    }

    private static void addKinds(Class<?> sealed, Set<String> kinds) {
        for (Class<?> kind : sealed.getPermittedSubclasses()) {
            if (kind.isSealed()) {
                addKinds(kind, kinds);
            } else {
                kinds.add(kind.getSimpleName());
            }
        }
    }

    /** Uses the fault mix in which {@link MutationTest} detects voters that are identified by node id only. */
    @Test
    void replacedDisksOfStaticVotersAreAdmittedWithoutDataLoss() {
        long[] seeds = Seeds.stream(60).toArray();
        long replaced = 0;
        for (long seed : seeds) {
            int voters = 2 + (int) (seed % 4);
            RaftSwarmOptions swarm =
                    RaftSwarmOptions.draw(new SplittableRandom(seed)).withReplacedDisks(voters);
            RaftSimulation.Outcome outcome = new RaftSimulation(seed, swarm, SimNode.Bugs.NONE, Set.of(), false).run();
            replaced += outcome.faults().getOrDefault("disk lost", 0L);
        }
        assertTrue(Seeds.replayed().isPresent() || replaced > seeds.length, "too few disks were replaced: " + replaced);
    }

    private static RaftSimulation.Outcome reconciled(long seed) {
        return new RaftSimulation(seed, true).run();
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        for (long seed : Seeds.stream(8).toArray()) {
            assertEquals(reconciled(seed), reconciled(seed), "seed " + seed);
        }
    }
}
