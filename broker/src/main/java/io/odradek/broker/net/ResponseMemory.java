package io.odradek.broker.net;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bytes of records that were copied into memory for clients who have not taken them yet, over all
 * connections. Nobody waits for it, since a client may take minutes to read on: who finds no room
 * sends from the file instead. Thread-safe.
 */
final class ResponseMemory {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    ResponseMemory(long limit) {
        this.limit = limit;
    }

    /** Charges {@code bytes} if they fit. */
    boolean tryReserve(int bytes) {
        if (used.addAndGet(bytes) > limit) {
            used.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    void release(long bytes) {
        used.addAndGet(-bytes);
    }

    long used() {
        return used.get();
    }
}
