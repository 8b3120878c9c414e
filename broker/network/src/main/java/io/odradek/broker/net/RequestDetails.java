package io.odradek.broker.net;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * Additional statistics of one request type that are measured only when JMX is enabled. Thread-safe.
 *
 * @param versions the number of requests per API version
 * @param successes the number of responses, or parts of responses, without an error
 * @param inFlight the number of requests currently in flight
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
        // ApiVersions is served in any version; an unknown version counts as version 0.
        versions.incrementAndGet(version >= 0 && version < VERSIONS ? version : 0);
        total.add(localNanos + remoteNanos + queueNanos);
        local.add(localNanos);
        remote.add(remoteNanos);
        queue.add(queueNanos);
    }
}
