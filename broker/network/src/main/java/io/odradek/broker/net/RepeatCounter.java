package io.odradek.broker.net;

import io.odradek.wire.codec.Request;
import java.util.concurrent.TimeUnit;

/** Counts how often a connection sends the same request in a row. It keeps only a hash, because a request may be large. */
final class RepeatCounter {
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private int lastHash;
    private long lastNanos;
    private int count;

    /** Returns the number of equal requests before this one, none of which was followed by a long pause. */
    int count(Request request, long nowNanos) {
        int hash = request.hashCode();
        int before = hash == lastHash && nowNanos - lastNanos < RECENT_NANOS ? count : 0;
        lastHash = hash;
        lastNanos = nowNanos;
        count = before + 1;
        return before;
    }
}
