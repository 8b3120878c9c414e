package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.Invariants;
import io.odradek.sim.node.BugHooks;
import io.odradek.testing.VirtualTime;
import java.util.Set;
import org.junit.jupiter.api.Test;

@VirtualTime
final class CaughtViolationTest {
    @Test
    void aViolatedInvariantFailsTheRunAlthoughTheNodeCatchesIt() {
        var swallowing = new BugHooks() {
            @Override
            public Object onMessageToController(int host, Object message) {
                assertThrows(IllegalStateException.class, () -> Invariants.check(false, "swallowed"));
                return message;
            }
        };
        var failure = assertThrows(ClusterFailure.class, new Simulation(1, Set.of(), swallowing, false)::run);
        assertTrue(failure.toString().contains("Invariant violated: swallowed"), failure::toString);
    }
}
