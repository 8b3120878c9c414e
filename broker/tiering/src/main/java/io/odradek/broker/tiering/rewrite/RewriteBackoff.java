package io.odradek.broker.tiering.rewrite;

import io.odradek.broker.remote.BrokerTierSettings;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.common.objectstore.ObjectStoreException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** When a partition may try to rewrite objects again after a failure. Confined to the partition's event loop. */
final class RewriteBackoff {

    /** Each attempt reads everything before a missing or corrupt object again. */
    private static final long DAMAGED_MAX_NANOS = TimeUnit.HOURS.toNanos(1);

    private final PartitionTier tier;

    /**
     * Shared by the broker's partitions. In an outage they would otherwise time out one after the other, and keep the
     * cleaner's threads from the topics that are not tiered.
     */
    private final AtomicLong outageEndNanos;

    private int failures;
    private long endNanos;

    RewriteBackoff(PartitionTier tier, AtomicLong outageEndNanos) {
        this.tier = tier;
        this.outageEndNanos = outageEndNanos;
    }

    boolean isWaiting() {
        long now = tier.loop().nanoTime();
        return now - outageEndNanos.get() < 0 || (failures > 0 && now - endNanos < 0);
    }

    void failed(ObjectStoreException cause) {
        tier.onReadFailed(cause);
        BrokerTierSettings settings = tier.services().settings();
        long now = tier.loop().nanoTime();
        long nanos = TimeUnit.MILLISECONDS.toNanos(Math.min(settings.retryBackoffMaxMs(), 3_600_000));
        switch (cause.kind()) {
            case UNAVAILABLE, MISCONFIGURED -> outageEndNanos.set(now + nanos);
            case NOT_FOUND, CORRUPT, UNREADABLE ->
                endNanos = now + (long) Math.min(Math.scalb((double) nanos, failures++), (double) DAMAGED_MAX_NANOS);
        }
    }

    void reset() {
        failures = 0;
    }
}
