package io.odradek.broker.net;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Budget, shared by all connections, for record bytes copied into responses that clients have not read yet. Callers
 * never wait for it, because a client may stall for minutes; when it is exhausted, records are sent from the file
 * (zero-copy) instead. Thread-safe.
 */
final class ResponseMemory {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    ResponseMemory(long limit) {
        this.limit = limit;
    }

    /** Charges {@code bytes} if they fit. */
    boolean tryReserve(int bytes) {
        for (long before = used.get(); before + bytes <= limit; before = used.get()) {
            if (used.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
        return false;
    }

    void release(long bytes) {
        used.addAndGet(-bytes);
    }

    long used() {
        return used.get();
    }
}
