package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.common.retry.Backoff;
import io.odradek.log.shard.Shard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats one kind of work, a round at a time, and remembers its problem. Confined to its event loop. */
final class SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(SyncLoop.class);

    /** A failure is expected now and then, such as during an election, so the first ones are not reported. */
    private static final int QUIET_FAILURES = 3;

    /** The result of a round. */
    record Round(long nextInMs, String problem) {
        /** Until {@link SyncLoop#wake} is called. */
        static final Round IDLE = new Round(-1, "");

        CompletableFuture<Round> done() {
            return CompletableFuture.completedFuture(this);
        }
    }

    private final Shard loop;
    private final String mirror;
    private final String purpose;
    private final Supplier<CompletableFuture<Round>> work;
    private final Backoff retryMs = Backoff.exponential(50, 2_000);
    private Shard.Timer next = () -> {};
    private String problem = "";
    private int failures;
    private boolean running;
    private boolean woken;
    private boolean closed;

    /** @param purpose completes "Failed to" */
    SyncLoop(Shard loop, String mirror, String purpose, Supplier<CompletableFuture<Round>> work) {
        this.loop = loop;
        this.mirror = mirror;
        this.purpose = purpose;
        this.work = work;
    }

    /** Starts a round now, or after the current one. */
    void wake() {
        next.cancel();
        woken = running;
        if (running || closed) {
            return;
        }
        running = true;
        var _ = Async.start(loop, () -> closed ? Round.IDLE.done() : work.get()).whenComplete((round, failure) -> {
            running = false;
            long delayMs = failure == null ? succeeded(round) : failed(MirrorException.of(failure));
            if (woken || delayMs >= 0) {
                next = loop.schedule(
                        this::wake, woken && failure == null ? 0 : TimeUnit.MILLISECONDS.toNanos(Math.max(0, delayMs)));
            }
        });
    }

    private long succeeded(Round round) {
        failures = 0;
        retryMs.reset();
        problem = round.problem;
        return round.nextInMs;
    }

    private long failed(MirrorException cause) {
        if (++failures > QUIET_FAILURES || cause.needsOperator()) {
            problem = "Failed to %s. %s".formatted(purpose, cause.getMessage());
        }
        if (failures == QUIET_FAILURES + 1 && !closed) {
            LOG.warn("Mirror {} failed to {}; retrying. {}", mirror, purpose, cause.getMessage());
        }
        return retryMs.next();
    }

    /** Empty if there is none. */
    String problem() {
        return problem;
    }

    void close() {
        closed = true;
        next.cancel();
    }
}
