package io.odradek.broker.coordinator.group.sim;

import java.io.Serial;

/** A simulation invariant was violated. */
final class Violation extends AssertionError {
    @Serial
    private static final long serialVersionUID = 1L;

    Violation(String message) {
        super(message);
    }

    static void unless(boolean condition, String message) {
        if (!condition) {
            throw new Violation(message);
        }
    }
}
