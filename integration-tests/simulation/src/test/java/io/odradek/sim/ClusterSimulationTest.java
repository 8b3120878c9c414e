package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The same seeds every time, so that a build that fails tells of its change; {@code
 * integration-tests/simulate} runs new ones. {@code -Dsim.seeds=N} and {@code -Dsim.from=SEED} run
 * others.
 */
final class ClusterSimulationTest {
    private static final long DEFAULT_SEEDS = 100;
    private static final long SEEDS = Long.getLong("sim.seeds", DEFAULT_SEEDS);
    private static final long FROM = Long.getLong("sim.from", 1);

    @Test
    void noSeedViolatesAProperty() throws InterruptedException {
        StringBuilder found = new StringBuilder();
        SoakRunner soak = new SoakRunner(FROM, SEEDS, true, failure -> found.append(failure.getMessage()), _ -> {})
                .run(Runtime.getRuntime().availableProcessors());
        System.out.println(soak.report());
        if (soak.failed()) {
            fail(soak.report() + "\n" + found);
        }
        if (SEEDS >= DEFAULT_SEEDS) {
            assertEquals(List.of(), soak.missingCoverage(), "features that never met");
        }
    }

    @Test
    void aSeedIsDeterministic() {
        for (long seed = FROM; seed < FROM + 3; seed++) {
            Simulation.Result first = new Simulation(seed).run();
            Simulation.Result second = new Simulation(seed).run();
            assertEquals(first.traceHash(), second.traceHash(), "seed " + seed);
            assertFalse(first.acknowledged() == 0, "nothing was written under seed " + seed);
        }
    }
}
