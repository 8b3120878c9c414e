package io.odradek.it.chaos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.chaos.environment.FaultCapability;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests that a seed determines the fault plan, and which faults a plan contains. */
final class FaultPlanTest {
    private static final Set<FaultKind> ALL = EnumSet.allOf(FaultKind.class);

    @Test
    void sameSeedGivesTheSamePlan() {
        assertEquals(FaultPlan.draw(7, ALL, 50), FaultPlan.draw(7, ALL, 50));
        assertNotEquals(FaultPlan.draw(7, ALL, 50), FaultPlan.draw(8, ALL, 50));
    }

    @Test
    void everyKindOccurs() {
        for (long seed = 1; seed <= 20; seed++) {
            var kinds = kinds(FaultPlan.draw(seed, ALL, 80));
            assertEquals(EnumSet.allOf(FaultKind.class), kinds, "seed " + seed);
        }
    }

    @Test
    void withoutRootOnlyProcessFaultsOccur() {
        for (FaultKind kind : kinds(FaultPlan.draw(1, FaultKind.possible(ALL, Set.of(FaultCapability.PROCESS)), 60))) {
            assertEquals(FaultCapability.PROCESS, kind.requiredCapability());
        }
    }

    @Test
    void onlyRequestedKindsOccur() {
        Set<FaultKind> requested = Set.of(FaultKind.ISOLATE_LEADER, FaultKind.KILL_ALL);
        assertEquals(requested, kinds(FaultPlan.draw(1, requested, 60)));
    }

    @Test
    void exclusiveFaultsNeverOverlap() {
        for (FaultPlan.Round round : FaultPlan.draw(3, ALL, 500).rounds()) {
            List<FaultPlan.PlannedFault> faults = round.faults();
            assertTrue(
                    faults.size() == 1
                            || faults.stream().noneMatch(f -> f.kind().isExclusive()),
                    round::toString);
        }
    }

    @Test
    void tenMinutesHoldSixtyFaults() {
        for (long seed = 1; seed <= 20; seed++) {
            long ms = 0;
            int faults = 0;
            for (FaultPlan.Round round : FaultPlan.draw(seed, ALL, 100).rounds()) {
                long longest = round.faults().stream()
                        .mapToLong(f -> f.afterMs() + f.holdMs())
                        .max()
                        .orElseThrow();
                // The time that a cluster may take to become healthy again.
                ms += longest + round.restMs() + (round.awaitRecovery() ? 5_000 : 0);
                if (ms < 600_000) {
                    faults += round.faults().size();
                }
            }
            assertTrue(faults >= 60, "seed " + seed + " has time for " + faults);
        }
    }

    private static Set<FaultKind> kinds(FaultPlan plan) {
        return plan.rounds().stream()
                .flatMap(r -> r.faults().stream())
                .map(FaultPlan.PlannedFault::kind)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(FaultKind.class)));
    }
}
