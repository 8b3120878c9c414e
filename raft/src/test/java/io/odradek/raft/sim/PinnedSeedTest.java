package io.odradek.raft.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PinnedSeedTest {
    private final List<Long> seedsRun = new ArrayList<>();

    private void run(long seed) {
        seedsRun.add(seed);
        if (seed == 1) {
            throw new IllegalStateException("LogMatching does not hold");
        } else if (seed > 2) {
            throw new SimulationFailure("VotersAgree", seed, seed == 3 ? "too few" : "too many", "");
        }
    }

    @Test
    void aHitRunsNoOtherSeed() {
        assertEquals(4, new PinnedSeed(4, "VotersAgree").find("bug", 9, this::run));
        assertEquals(List.of(4L), seedsRun);
    }

    @Test
    void aMissSearchesForTheSameCheckerAndSymptom() {
        assertEquals(4, new PinnedSeed(2, "VotersAgree", "too many").find("bug", 9, this::run));
        assertEquals(List.of(2L, 1L, 3L, 4L), seedsRun);
    }

    @Test
    void anotherCheckersFailureIsNotAFind() {
        var error = assertThrows(AssertionError.class, () -> new PinnedSeed(3, "Voters").find("bug", 9, this::run));
        assertTrue(error.toString().contains("LogMatching does not hold"), error::toString);
    }
}
