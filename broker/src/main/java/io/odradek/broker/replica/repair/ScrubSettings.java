package io.odradek.broker.replica.repair;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.controller.image.config.LogKeys;
import java.util.concurrent.TimeUnit;

/**
 * How committed records are read again, to find what a disk changed.
 *
 * @param intervalNanos from the beginning of a pass to that of the next; 0 or less for none
 * @param bytesPerSecond at most so many
 */
public record ScrubSettings(long intervalNanos, long bytesPerSecond) {

    public static ScrubSettings of(BrokerConfig config) {
        return new ScrubSettings(
                TimeUnit.MILLISECONDS.toNanos(config.get(LogKeys.SCRUB_INTERVAL_MS)),
                config.get(LogKeys.SCRUB_BYTES_PER_SECOND));
    }

    /** The part of one of so many. */
    public ScrubSettings perShard(int shards) {
        return new ScrubSettings(intervalNanos, Math.max(1, bytesPerSecond / shards));
    }

    boolean isEnabled() {
        return intervalNanos > 0;
    }

    long nanosFor(long bytes) {
        return (long) (bytes * 1e9 / bytesPerSecond);
    }
}
