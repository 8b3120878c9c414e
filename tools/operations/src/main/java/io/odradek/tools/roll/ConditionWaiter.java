package io.odradek.tools.roll;

import io.odradek.tools.cli.CommandException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.RetriableException;

/** Polls a condition of a rolling restart, reports what it is waiting for, and fails after a timeout. */
record ConditionWaiter(Duration timeout, Consumer<String> log) {
    private static final Duration MIN_POLL = Duration.ofMillis(100);
    private static final Duration QUIET = Duration.ofMillis(500);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

    /**
     * @param pending describes what is awaited, to follow "waiting for"; empty once the condition holds
     * @param settleTime how long the condition must hold continuously
     */
    void until(Duration settleTime, Supplier<Optional<String>> pending) throws InterruptedException {
        long startNanos = System.nanoTime();
        long nextLogAt = startNanos + QUIET.toNanos();
        long lastPendingAt = startNanos;
        while (true) {
            long polledAt = System.nanoTime();
            Optional<String> what = poll(pending);
            long now = System.nanoTime();
            if (what.isPresent()) {
                lastPendingAt = now;
                if (now - startNanos > timeout.toNanos()) {
                    throw new CommandException("gave up after %d s (--timeout-seconds) waiting for %s"
                            .formatted(timeout.toSeconds(), what.get()));
                }
                if (now - nextLogAt >= 0) {
                    log.accept("waiting for " + what.get());
                    nextLogAt = now + LOG_INTERVAL.toNanos();
                }
            } else if (polledAt - lastPendingAt >= settleTime.toNanos()) {
                return;
            }
            // Poll a large cluster, whose responses are slow, less often.
            Thread.sleep(Duration.ofNanos(Math.clamp(2 * (now - polledAt), MIN_POLL.toNanos(), QUIET.toNanos())));
        }
    }

    private static Optional<String> poll(Supplier<Optional<String>> pending) {
        try {
            return pending.get();
        } catch (RetriableException e) {
            return Optional.of("the cluster to respond (" + e.getMessage() + ")");
        }
    }
}
