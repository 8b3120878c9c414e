package io.odradek.it.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Polls for a condition until a deadline, and names the condition in the failure message. */
public final class Await {
    private static final long PAUSE_MIN_MS = 20;
    private static final long PAUSE_MAX_MS = 100;

    private Await() {}

    /** Polls until {@code condition} is true; an exception counts as "not yet". */
    public static void until(String what, Duration deadline, Callable<Boolean> condition) {
        value(what, deadline, () -> condition.call() ? Optional.of(true) : Optional.empty());
    }

    /** Polls until {@code supplier} has a value; an exception counts as "not yet". */
    public static <T> T value(String what, Duration deadline, Callable<Optional<T>> supplier) {
        long start = System.nanoTime();
        @Nullable Exception last = null;
        while (true) {
            try {
                Optional<T> value = supplier.call();
                if (value.isPresent()) {
                    return value.get();
                }
                last = null;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for: " + what, e);
            } catch (Exception e) {
                last = e;
            }
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            if (waited.compareTo(deadline) > 0) {
                String cause = last == null ? "" : "; the last attempt failed: " + last;
                throw new AssertionError(
                        "timed out after " + deadline.toMillis() + " ms waiting for: " + what + cause, last);
            }
            pause(waited);
        }
    }

    /** Most attempts are requests, so a long wait polls less often. */
    private static void pause(Duration waited) {
        try {
            Thread.sleep(Math.clamp(waited.toMillis() / 10, PAUSE_MIN_MS, PAUSE_MAX_MS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
