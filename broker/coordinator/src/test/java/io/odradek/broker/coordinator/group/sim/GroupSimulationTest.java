package io.odradek.broker.coordinator.group.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.sim.GroupSimulation.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Run more with {@code -Dgroup.seeds=N}, one with {@code -Dgroup.seed=N}. */
class GroupSimulationTest {
    private static final int SEEDS = Integer.getInteger("group.seeds", 60);

    @ParameterizedTest
    @EnumSource
    void everyInvariantHoldsAndEveryGroupConverges(Kind kind) {
        Long only = Long.getLong("group.seed");
        long first = only != null ? only : Long.getLong("odradek.firstSeed", 1);
        int seeds = only != null ? 1 : SEEDS;
        int acknowledgements = 0;
        int failovers = 0;
        for (long seed = first; seed < first + seeds; seed++) {
            GroupSimulation simulation = run(seed, kind);
            acknowledgements += simulation.acknowledgements();
            failovers += simulation.failovers();
        }
        System.out.println("group simulation "
                + kind
                + ": "
                + seeds
                + " seeds from "
                + first
                + ", "
                + acknowledgements
                + " offsets acknowledged, "
                + failovers
                + " failovers");
        if (only == null) {
            assertTrue(acknowledgements > 50 * seeds, "too few offsets: " + acknowledgements);
            assertTrue(failovers > seeds, "too few failovers: " + failovers);
        }
    }

    @ParameterizedTest
    @EnumSource
    void sameSeedProducesTheSameRun(Kind kind) {
        for (long seed = 1; seed <= 5; seed++) {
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
                            + "; replay with ./test broker GroupSimulationTest -Dgroup.seed="
                            + seed,
                    e);
        }
    }
}
