package io.odradek.log.shard;

import io.odradek.log.io.ThreadTimes;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat of an event loop: since when it has worked without looking for what is next. The
 * loop writes it, at next to no cost; whoever watches the loop reads it.
 */
public final class Turn {
    private static final long IDLE = 0;

    private final AtomicLong since = new AtomicLong(IDLE);
    private volatile @Nullable ThreadTimes thread;

    /** Called by the loop's thread before its first turn. */
    public void inThisThread() {
        thread = ThreadTimes.ofThisThread();
    }

    /** The loop has something to do, or something else than before. */
    public void begins() {
        since.setRelease(System.nanoTime() | 1);
    }

    /** The loop waits for something to do. */
    public void ends() {
        since.setRelease(IDLE);
    }

    /** When the turn began, by {@link System#nanoTime}; 0 while the loop is at rest. */
    public long sinceNanos() {
        return since.getAcquire();
    }

    /** The loop's thread; null until it runs. */
    public @Nullable ThreadTimes thread() {
        return thread;
    }
}
