package io.odradek.schemas.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * 20 clients register and delete through three nodes while messages are lost, the log's leader changes, the log is
 * compacted, and nodes pause and restart.
 */
@VirtualTime
class RegistrySimulationTest {
    @Test
    void noIdIsLostOrReusedAndAcknowledgedSchemasAreReadableEverywhere() {
        for (long seed : Seeds.stream(15).toArray()) {
            try {
                new RegistrySimulation(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "replay with ./test schemas/registry RegistrySimulationTest -Dodradek.seed=" + seed, e);
            }
        }
    }

    @Test
    void aRunIsRepeatableAndReachesTheHardCases() {
        RegistrySimulation first = new RegistrySimulation(1);
        RegistrySimulation second = new RegistrySimulation(1);
        first.run();
        second.run();
        assertEquals(first.log.history, second.log.history);
        List<Integer> counts =
                List.of(first.log.conflicts, first.log.lostAfterCommit, first.permanentDeletes, first.verifiedReads);
        assertTrue(counts.stream().allMatch(count -> count >= 3), counts.toString());
    }
}
