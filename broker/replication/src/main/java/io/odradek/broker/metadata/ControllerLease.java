package io.odradek.broker.metadata;

import io.odradek.log.shard.Shard;
import java.util.concurrent.TimeUnit;

/**
 * How long a broker may rely on its last acknowledged heartbeat. The controller cannot fence an unresponsive broker
 * before the suspect timeout has passed, measured from when that heartbeat was sent. Updated on the control event loop;
 * {@link #isHeld} and {@link #isInService} may be called from any thread.
 */
final class ControllerLease {
    private final Shard shard;
    private final MetadataView view;
    private final long durationNanos;
    private volatile long untilNanos;
    private volatile long inServiceUntilNanos;
    private long contactUntilNanos;

    /** The controller's metadata offset when it last renewed the lease. */
    private volatile long metadataOffset;

    ControllerLease(Shard shard, MetadataView view, long suspectTimeoutMs) {
        this.shard = shard;
        this.view = view;
        this.durationNanos = TimeUnit.MILLISECONDS.toNanos(suspectTimeoutMs);
        this.untilNanos = shard.nanoTime();
        this.inServiceUntilNanos = untilNanos;
        this.contactUntilNanos = untilNanos;
    }

    /** Whether the lease is unexpired and the broker has the metadata that was committed when it was renewed. */
    boolean isHeld(long nanoTime) {
        return untilNanos - nanoTime > 0 && view.current().offset() >= metadataOffset;
    }

    /** Like an unexpired lease, but survives a controller failover and ends when a shutdown begins. */
    boolean isInService(long nanoTime) {
        return inServiceUntilNanos - nanoTime > 0;
    }

    /** Notes any response to a heartbeat. */
    void noteContact() {
        contactUntilNanos = shard.nanoTime() + durationNanos;
    }

    boolean hasContact(long nanoTime) {
        return contactUntilNanos - nanoTime > 0;
    }

    /**
     * Extends the lease after a heartbeat response that leaves the broker unfenced.
     *
     * @param sentNanos when the heartbeat was sent
     * @param controllerOffset the controller's metadata offset in the response
     * @param inService false during a controlled shutdown
     */
    void renew(long sentNanos, long controllerOffset, boolean inService) {
        metadataOffset = controllerOffset;
        untilNanos = sentNanos + durationNanos;
        if (inService) {
            inServiceUntilNanos = untilNanos;
        }
    }

    /** Ends the lease now. The broker stays in service, so that a quick controller failover does not affect it. */
    void revoke() {
        untilNanos = shard.nanoTime();
    }

    void markOutOfService() {
        inServiceUntilNanos = shard.nanoTime();
    }
}
