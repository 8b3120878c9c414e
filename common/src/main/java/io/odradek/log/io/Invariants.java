package io.odradek.log.io;

import java.util.function.Consumer;

/** Assertions that are always enabled, so that an inconsistent state fails before it is written to disk. */
public final class Invariants {
    private static final ScopedValue<Consumer<IllegalStateException>> OBSERVER = ScopedValue.newInstance();

    private Invariants() {}

    public static void check(boolean holds, String message) {
        if (!holds) {
            throw violated(new IllegalStateException("Invariant violated: " + message));
        }
    }

    /** Like {@link #check(boolean, String)}, with two values for the error message. */
    public static void check(boolean holds, String message, long a, long b) {
        if (!holds) {
            throw violated(new IllegalStateException("Invariant violated: " + message + ": " + a + ", " + b));
        }
    }

    /** Reports a violation to the {@linkplain #observe observer}, if any, and returns it for the caller to throw. */
    public static <E extends IllegalStateException> E violated(E violation) {
        if (OBSERVER.isBound()) {
            OBSERVER.get().accept(violation);
        }
        return violation;
    }

    /** Runs {@code task}, and reports each violation on this thread to {@code observer}, even if the task catches it. */
    public static void observe(Consumer<IllegalStateException> observer, Runnable task) {
        ScopedValue.where(OBSERVER, observer).run(task);
    }
}
