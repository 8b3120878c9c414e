package io.odradek.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** Waits in real time for a condition. An exception from the condition fails the test. */
public final class Eventually {
    /** Enough for a busy machine, but too short for one of Kafka's 30 s timeouts to make the condition true. */
    private static final Duration DEADLINE = Duration.ofSeconds(25);

    private Eventually() {}

    public static void await(String what, Callable<Boolean> condition) {
        holds(condition, () -> what);
    }

    /** @param state describes a failure */
    public static void holds(Callable<Boolean> condition, Supplier<String> state) {
        long start = System.nanoTime();
        try {
            while (!condition.call()) {
                if (System.nanoTime() - start > DEADLINE.toNanos()) {
                    throw new AssertionError("Timed out after " + DEADLINE.toSeconds() + " s: " + state.get());
                }
                Thread.sleep(2);
            }
        } catch (Exception e) {
            throw new AssertionError("Failed while waiting: " + state.get(), e);
        }
    }
}
