package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import org.junit.jupiter.api.Test;

/** Runs fixed seeds, so that a failure points to a code change; {@code integration-tests/simulate} runs new ones. */
@VirtualTime
final class ClusterSimulationTest {
    @Test
    void noSeedViolatesAProperty() {
        SeedKind.PLAIN.assertNoSeedViolatesAProperty();
    }

    @Test
    void aSeedIsDeterministic() {
        for (long seed : Seeds.stream(3).toArray()) {
            Simulation.Result first = new Simulation(seed).run();
            Simulation.Result second = new Simulation(seed).run();
            assertEquals(first.traceHash(), second.traceHash(), "seed " + seed);
            assertFalse(first.acknowledged() == 0, "no record was acknowledged with seed " + seed);
        }
    }
}
