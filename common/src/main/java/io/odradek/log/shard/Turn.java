package io.odradek.log.shard;

import io.odradek.log.io.ThreadTimes;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat of an event loop: the start time of its current iteration. The loop updates it at almost no cost, and a
 * watchdog reads it to detect a blocked loop.
 */
public final class Turn {
    private static final long IDLE = 0;

    private final AtomicLong since = new AtomicLong(IDLE);
    private volatile @Nullable ThreadTimes thread;

    /** Called by the loop's thread before its first iteration. */
    public void inThisThread() {
        thread = ThreadTimes.ofThisThread();
    }

    /** Marks the start of an iteration or task. */
    public void begins() {
        since.setRelease(System.nanoTime() | 1);
    }

    /** Marks the loop as idle. */
    public void ends() {
        since.setRelease(IDLE);
    }

    /** Returns when the current iteration began, in {@link System#nanoTime}; 0 while the loop is idle. */
    public long sinceNanos() {
        return since.getAcquire();
    }

    /** The loop's thread; null until it runs. */
    public @Nullable ThreadTimes thread() {
        return thread;
    }
}
