package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.sim.node.BugHooks;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import org.junit.jupiter.api.Test;

/** Runs fixed seeds of two clusters; {@code integration-tests/simulate --mirror} runs new ones. */
@VirtualTime
final class MirrorSimulationTest {
    private static final int SEEDS = 6;

    @Test
    void noSeedViolatesAProperty() {
        Seeds.stream(SEEDS)
                .forEach(seed -> assertTrue(
                        new MirrorSimulation(seed, BugHooks.NONE, false)
                                .run()
                                .contains(MirrorSimulation.Outcome.PLANNED_SWITCH),
                        "seed " + seed));
    }
}
