package io.odradek.broker.net;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that may be in memory at once for one purpose, over all connections. Thread-safe: a
 * counter, and a lock that only those take who wait or let others in.
 *
 * <p>Who finds no room waits in line, and nobody overtakes: a large request comes through among
 * small ones. Each release lets in whoever is next and fits.
 *
 * <p>The line moves as long as this holds: <b>who has been given bytes gives them back without
 * needing anybody who may wait here.</b> {@link RequestMemory} says why that is so for requests.
 */
final class MemoryBudget {
    private record Waiter(int charge, Runnable callback) {}

    private final long limit;
    private final AtomicLong used = new AtomicLong();
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private volatile boolean hasWaiters;

    MemoryBudget(long limit) {
        this.limit = Math.max(1, limit);
    }

    /**
     * What {@code bytes} count for: at most three quarters of the budget, so that what is larger
     * than all of it has its turn, one at a time, and leaves room for others beside it.
     */
    private int charge(int bytes) {
        return (int) Math.max(1, Math.min(bytes, limit - limit / 4));
    }

    /** Charges {@code bytes} if they fit and nobody waits. */
    boolean tryReserve(int bytes) {
        return !hasWaiters && tryCharge(charge(bytes));
    }

    /**
     * Charges {@code bytes}, now or in their turn.
     *
     * @param callback called once they are charged, by whoever made room; must not block. Not called
     *     when it is now.
     * @return whether it is now
     */
    boolean reserve(int bytes, Runnable callback) {
        if (tryReserve(bytes)) {
            return true;
        }
        synchronized (waiters) {
            waiters.add(new Waiter(charge(bytes), callback));
            hasWaiters = true;
        }
        // Whoever made room just before may not have seen that somebody waits.
        admitWaiters();
        return false;
    }

    /** Gives up a place in the line. False when there is none: the bytes are charged already. */
    @SuppressWarnings("ReferenceEquality") // Asks for this very turn.
    boolean cancel(Runnable callback) {
        boolean removed;
        synchronized (waiters) {
            removed = waiters.removeIf(waiter -> waiter.callback == callback);
            hasWaiters = !waiters.isEmpty();
        }
        admitWaiters();
        return removed;
    }

    /** Gives back what was charged for {@code bytes}. */
    void release(int bytes) {
        long remaining = used.addAndGet(-charge(bytes));
        if (remaining < 0) {
            throw new IllegalStateException("released more bytes than were reserved: " + remaining);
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

    long used() {
        return used.get();
    }
}
