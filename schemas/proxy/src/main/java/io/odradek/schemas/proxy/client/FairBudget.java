package io.odradek.schemas.proxy.client;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A capacity that topics share by a dynamic threshold: a topic may hold no more than remains free. One stalled topic
 * thus takes at most half, a second one a quarter, and so on. Thread-safe, by a lock.
 */
public final class FairBudget {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition released = lock.newCondition();
    private final Map<String, Long> held = new HashMap<>();
    private final long capacity;
    private long free;

    public FairBudget(long capacity) {
        this.capacity = capacity;
        this.free = capacity;
    }

    /** The most that one topic can hold. */
    public long shareMax() {
        return capacity / 2;
    }

    /** Returns false if the amount did not become available in time. */
    public boolean acquire(String topic, long amount, Duration timeout) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long remainingNanos = timeout.toNanos();
            while (held.getOrDefault(topic, 0L) + amount > free - amount) {
                if (remainingNanos <= 0) {
                    return false;
                }
                remainingNanos = released.awaitNanos(remainingNanos);
            }
            held.merge(topic, amount, Long::sum);
            free -= amount;
            return true;
        } finally {
            lock.unlock();
        }
    }

    public void release(String topic, long amount) {
        lock.lock();
        try {
            held.computeIfPresent(topic, (_, before) -> before == amount ? null : before - amount);
            free += amount;
            released.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
