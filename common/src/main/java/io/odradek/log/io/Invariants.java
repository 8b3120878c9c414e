package io.odradek.log.io;

/** Assertions that are always enabled, so that an inconsistent state fails before it is written to disk. */
public final class Invariants {

    private Invariants() {}

    public static void check(boolean holds, String message) {
        if (!holds) {
            throw new IllegalStateException("Invariant violated: " + message);
        }
    }

    /** Like {@link #check(boolean, String)}, with two values for the error message. */
    public static void check(boolean holds, String message, long a, long b) {
        if (!holds) {
            throw new IllegalStateException("Invariant violated: " + message + ": " + a + ", " + b);
        }
    }
}
