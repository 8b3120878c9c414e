package io.odradek.it;

import io.odradek.it.cluster.ClusterSpec;
import java.util.Map;

/**
 * Settings under which no timeout expires during a test. If the cluster still recovers from a fault, it has reacted to
 * the fault itself, however slow the machine is. {@code ClientPauseTest} bounds the time that this takes, in virtual
 * time, and {@code chaos --outages} measures it on processes.
 */
public final class LongTimeouts {
    static final String TIMEOUT_MS = "600000";

    /** The client retries a request only after an error or a closed connection. */
    public static final Map<String, String> CLIENT = Map.of(
            "request.timeout.ms", TIMEOUT_MS, "default.api.timeout.ms", TIMEOUT_MS, "delivery.timeout.ms", "1200000");

    private LongTimeouts() {}

    /** No broker is fenced for missing heartbeats, removed from an ISR for its lag, or demoted. */
    public static ClusterSpec of(ClusterSpec spec) {
        return spec.with("broker.session.timeout.ms", TIMEOUT_MS)
                .with("broker.suspect.timeout.ms", TIMEOUT_MS)
                .with("replica.lag.time.max.ms", TIMEOUT_MS)
                .with("broker.slow.fsync.ms", "0");
    }
}
