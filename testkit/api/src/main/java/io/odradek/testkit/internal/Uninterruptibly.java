package io.odradek.testkit.internal;

import java.time.Duration;

/** A bounded wait that an interrupt does not end. It preserves the interrupt status. */
final class Uninterruptibly {
    /** The limit of a whole call. The nodes' own timeouts, whose messages name a cause, are shorter. */
    static final Duration CALL_TIMEOUT = Duration.ofMinutes(5);

    private Uninterruptibly() {}

    /** Returns false if the thread still runs. */
    static boolean join(Duration timeout, Thread thread) {
        long start = System.nanoTime();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return thread.join(timeout.minusNanos(System.nanoTime() - start));
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
