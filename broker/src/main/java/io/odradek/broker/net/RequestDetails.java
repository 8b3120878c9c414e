package io.odradek.broker.net;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * What only MBeans show of requests of one kind, and what is measured only for them. Thread-safe.
 *
 * @param versions how many came in each
 * @param successes answers, or parts of them, without an error
 * @param inFlight how many wait now
 */
public record RequestDetails(
        LatencyHistogram total,
        LatencyHistogram local,
        LatencyHistogram remote,
        LatencyHistogram queue,
        AtomicLongArray versions,
        LongAdder successes,
        LongAdder inFlight) {
    private static final int VERSIONS = 32;

    RequestDetails() {
        this(
                new LatencyHistogram(),
                new LatencyHistogram(),
                new LatencyHistogram(),
                new LatencyHistogram(),
                new AtomicLongArray(VERSIONS),
                new LongAdder(),
                new LongAdder());
    }

    void add(short version, long localNanos, long remoteNanos, long queueNanos) {
        // ApiVersions is answered in any version; one that nobody knows, as version 0.
        versions.incrementAndGet(version >= 0 && version < VERSIONS ? version : 0);
        total.add(localNanos + remoteNanos + queueNanos);
        local.add(localNanos);
        remote.add(remoteNanos);
        queue.add(queueNanos);
    }
}
