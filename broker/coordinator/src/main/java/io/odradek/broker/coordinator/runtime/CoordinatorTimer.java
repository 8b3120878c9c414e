package io.odradek.broker.coordinator.runtime;

import io.odradek.log.shard.Shard;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The single event-loop timer of a coordinator partition. Confined to its event loop. */
final class CoordinatorTimer {
    private final Shard shard;
    private final Runnable action;
    private Shard.@Nullable Timer timer;
    private long atMs;

    CoordinatorTimer(Shard shard, Runnable action) {
        this.shard = shard;
        this.action = action;
    }

    /**
     * Fires at {@code deadlineMs} on the event loop's monotonic clock, or earlier: a later deadline does not reschedule
     * the timer.
     */
    void set(long deadlineMs) {
        if (timer != null) {
            if (atMs <= deadlineMs) {
                return;
            }
            timer.cancel();
        }
        atMs = deadlineMs;
        long nanos = TimeUnit.MILLISECONDS.toNanos(deadlineMs) - shard.nanoTime();
        timer = shard.schedule(this::fire, Math.max(0, nanos));
    }

    private void fire() {
        timer = null;
        action.run();
    }

    void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
