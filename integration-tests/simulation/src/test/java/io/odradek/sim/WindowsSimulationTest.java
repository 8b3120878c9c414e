package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.WindowsDisk;
import io.odradek.log.io.WindowsRulesDisk;
import io.odradek.sim.node.BugHooks;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Runs the simulator's workloads and faults on disks with the rules of Windows. */
@VirtualTime
final class WindowsSimulationTest {
    @Test
    void noSeedViolatesAPropertyOrARuleOfWindows() {
        for (long seed : Seeds.stream(3).toArray()) {
            assertDoesNotThrow(
                    () -> run(seed),
                    "replay with ./test integration-tests/simulation WindowsSimulationTest -Dodradek.seed=" + seed);
        }
    }

    private static void run(long seed) {
        List<String> violations = new ArrayList<>();
        BugHooks windows = new BugHooks() {
            @Override
            public boolean mayBlockOnReads() {
                return true;
            }

            @Override
            public Disk disk(int host, Disk real) {
                return new WindowsDisk(new WindowsRulesDisk(real, violations::add));
            }
        };
        Simulation.Result result = new Simulation(seed, Set.of(), windows, false).run();
        assertEquals(List.of(), violations, "seed " + seed);
        assertTrue(result.acknowledged() > 0, "no record was acknowledged with seed " + seed);
    }
}
