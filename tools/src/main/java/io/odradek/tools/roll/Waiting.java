package io.odradek.tools.roll;

import io.odradek.tools.cli.Failure;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.RetriableException;

/** Waits for conditions, says for which, and gives up after a time. */
record Waiting(Duration limit, Consumer<String> say) {
    private static final Duration POLL_MIN = Duration.ofMillis(100);
    private static final Duration QUIET = Duration.ofMillis(500);
    private static final Duration REPEAT = Duration.ofSeconds(5);

    /**
     * @param missing what is waited for, to follow "waiting for"; empty when nothing is
     * @param steady for how long nothing must be missing
     */
    void until(Duration steady, Supplier<Optional<String>> missing) throws InterruptedException {
        long begun = System.nanoTime();
        long tellAt = begun + QUIET.toNanos();
        long missedAt = begun;
        while (true) {
            long askedAt = System.nanoTime();
            Optional<String> what = ask(missing);
            long now = System.nanoTime();
            if (what.isPresent()) {
                missedAt = now;
                if (now - begun > limit.toNanos()) {
                    throw new Failure("gave up after %d s (--timeout-seconds) of waiting for %s"
                            .formatted(limit.toSeconds(), what.get()));
                }
                if (now - tellAt >= 0) {
                    say.accept("waiting for " + what.get());
                    tellAt = now + REPEAT.toNanos();
                }
            } else if (askedAt - missedAt >= steady.toNanos()) {
                return;
            }
            // A large cluster, whose answers take long, is asked less often.
            Thread.sleep(Duration.ofNanos(Math.clamp(2 * (now - askedAt), POLL_MIN.toNanos(), QUIET.toNanos())));
        }
    }

    private static Optional<String> ask(Supplier<Optional<String>> missing) {
        try {
            return missing.get();
        } catch (RetriableException e) {
            return Optional.of("the cluster to answer (" + e.getMessage() + ")");
        }
    }
}
