package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Runs fixed seeds, so that a failure points to a code change; {@code integration-tests/simulate} runs new ones. */
@VirtualTime
final class ClusterSimulationTest {
    private static final int SEEDS = 300;

    /** More simulations at once might not fit into the heap. */
    private static final int THREADS_MAX = 4;

    /** Threads of one JVM share the compiled code, which costs as much as dozens of seeds. */
    @Test
    void noSeedViolatesAProperty() {
        try (var threads = Executors.newFixedThreadPool(
                Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors()))) {
            var runs = Seeds.stream(SEEDS)
                    .mapToObj(seed ->
                            threads.submit(() -> new Simulation(seed).run().traceHash()))
                    .toList();
            assertAll(runs.stream().<Executable>map(run -> run::get));
        }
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
