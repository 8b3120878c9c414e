package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.sim.node.BugHooks;
import io.odradek.sim.plant.PlantedLivenessBug;
import io.odradek.testing.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@VirtualTime
final class LivenessSimulationTest {
    @Test
    void theMajorityServesUnderEveryPermanentFault() throws InterruptedException {
        OutageReport found = OutageReport.run(
                0, PermanentFault.values().length, 2, seed -> new LivenessSimulation(seed, BugHooks.NONE).run());
        assertEquals(List.of(), found.failures());
    }

    /** The test above runs these seeds without the bugs. */
    @ParameterizedTest
    @CsvSource({"FSYNC_IN_SECONDS, 5", "UNREACHABLE_NOT_REPORTED, 7"})
    void aPlantedBugIsFound(PlantedLivenessBug plant, long seed) {
        var failure = assertThrows(ClusterFailure.class, new LivenessSimulation(seed, plant)::run);
        assertTrue(failure.toString().contains("writes still waited"), failure::toString);
    }
}
