package io.odradek.broker.net;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes held in memory for one purpose across all connections, and provides backpressure when the limit is
 * reached. Thread-safe: an atomic counter, and a lock that is taken only to enqueue or admit waiters.
 *
 * <p>Waiters are served in FIFO order, so small requests cannot starve a large one. Each release admits the next
 * waiters that fit.
 *
 * <p>There is no deadlock as long as <b>a holder can release its bytes without depending on anyone who may be waiting
 * here.</b> {@link RequestMemory} explains why this holds for requests.
 */
public final class MemoryBudget {
    private record Waiter(int charge, Runnable callback) {}

    private final long limit;
    private final AtomicLong used = new AtomicLong();
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private volatile boolean hasWaiters;

    public MemoryBudget(long limit) {
        this.limit = Math.max(1, limit);
    }

    /**
     * Returns the charge for {@code bytes}, capped at 3/4 of the budget, so that requests larger than the budget are
     * admitted one at a time and leave space for others.
     */
    private int charge(int bytes) {
        return (int) Math.max(1, Math.min(bytes, limit - limit / 4));
    }

    /** Charges {@code bytes} if they fit and there are no waiters. */
    boolean tryReserve(int bytes) {
        return !hasWaiters && tryCharge(charge(bytes));
    }

    /**
     * Charges {@code bytes} now, or enqueues the caller.
     *
     * @param callback called once the bytes are charged, on the thread that released memory; must not block. Not
     *     called if this method returns true.
     * @return whether the bytes were charged immediately
     */
    public boolean reserve(int bytes, Runnable callback) {
        if (tryReserve(bytes)) {
            return true;
        }
        synchronized (waiters) {
            waiters.add(new Waiter(charge(bytes), callback));
            hasWaiters = true;
        }
        // A concurrent release may not have seen this waiter.
        admitWaiters();
        return false;
    }

    /** Removes a waiter. Returns false if it is no longer queued, in which case its bytes are already charged. */
    @SuppressWarnings("ReferenceEquality") // Compares the callbacks by identity.
    public boolean cancel(Runnable callback) {
        boolean removed;
        synchronized (waiters) {
            removed = waiters.removeIf(waiter -> waiter.callback == callback);
            hasWaiters = !waiters.isEmpty();
        }
        admitWaiters();
        return removed;
    }

    /** Releases what was charged for {@code bytes}. */
    public void release(int bytes) {
        long remaining = used.addAndGet(-charge(bytes));
        if (remaining < 0) {
            throw new IllegalStateException("Released more bytes than were reserved: " + remaining);
        }
        if (hasWaiters) {
            admitWaiters();
        }
    }

    private void admitWaiters() {
        for (Runnable next = next(); next != null; next = next()) {
            next.run();
        }
    }

    private @Nullable Runnable next() {
        synchronized (waiters) {
            Waiter first = waiters.peek();
            if (first == null || !tryCharge(first.charge)) {
                return null;
            }
            waiters.remove();
            hasWaiters = !waiters.isEmpty();
            return first.callback;
        }
    }

    private boolean tryCharge(int charge) {
        long now;
        do {
            now = used.get();
            if (now + charge > limit) {
                return false;
            }
        } while (!used.compareAndSet(now, now + charge));
        return true;
    }

    public long used() {
        return used.get();
    }

    boolean hasWaiters() {
        return hasWaiters;
    }
}
