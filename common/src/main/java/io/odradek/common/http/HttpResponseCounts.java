package io.odradek.common.http;

import java.util.concurrent.atomic.AtomicLongArray;

/** Counts the responses of an HTTP listener by the first digit of their status. Thread-safe. */
public final class HttpResponseCounts {
    private final AtomicLongArray counts = new AtomicLongArray(6);

    public void add(int status) {
        counts.incrementAndGet(Math.clamp(status / 100, 0, 5));
    }

    /** @param hundreds from 1 to 5 */
    public long count(int hundreds) {
        return counts.get(hundreds);
    }
}
