package io.odradek.broker.coordinator.group.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.sim.GroupSimulation.Kind;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@VirtualTime
class GroupSimulationTest {
    @ParameterizedTest
    @EnumSource
    void everyInvariantHoldsAndEveryGroupConverges(Kind kind) {
        long[] seeds = Seeds.stream(60).toArray();
        int acknowledgements = 0;
        int failovers = 0;
        for (long seed : seeds) {
            GroupSimulation simulation = run(seed, kind);
            acknowledgements += simulation.acknowledgements();
            failovers += simulation.failovers();
        }
        System.out.printf(
                "group simulation %s: %d seeds from %d, %d offsets acknowledged, %d failovers%n",
                kind, seeds.length, Seeds.first(), acknowledgements, failovers);
        if (Seeds.replayed().isEmpty()) {
            assertTrue(acknowledgements > 50 * seeds.length, "too few offsets: " + acknowledgements);
            assertTrue(failovers > seeds.length, "too few failovers: " + failovers);
        }
    }

    @ParameterizedTest
    @EnumSource
    void sameSeedProducesTheSameRun(Kind kind) {
        for (long seed : Seeds.stream(5).toArray()) {
            assertEquals(
                    run(seed, kind).world().digest(), run(seed, kind).world().digest(), "seed " + seed);
        }
    }

    private static GroupSimulation run(long seed, Kind kind) {
        GroupSimulation simulation = new GroupSimulation(seed, kind);
        try {
            simulation.run();
            return simulation;
        } catch (RuntimeException | AssertionError e) {
            System.out.println(simulation.world().lastLines());
            throw new AssertionError(
                    kind
                            + ", seed "
                            + seed
                            + ": "
                            + e.getMessage()
                            + "; replay with ./test broker GroupSimulationTest -Dodradek.seed="
                            + seed,
                    e);
        }
    }
}
