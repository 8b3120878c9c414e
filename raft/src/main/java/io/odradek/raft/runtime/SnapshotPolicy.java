package io.odradek.raft.runtime;

import io.odradek.raft.RaftConfig;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a Raft node writes a snapshot: after a number of applied bytes, or after a time. Confined to its event
 * loop.
 */
final class SnapshotPolicy {

    private final RaftConfig.Snapshots limits;
    private long appliedBytes;
    private long lastNanos;
    private boolean running;

    SnapshotPolicy(RaftConfig.Snapshots limits, long nowNanos) {
        this.limits = limits;
        this.lastNanos = nowNanos;
    }

    void applied(long bytes) {
        appliedBytes += bytes;
    }

    boolean isDue(long nowNanos) {
        boolean expired = nowNanos - lastNanos >= TimeUnit.MILLISECONDS.toNanos(limits.ageMs());
        return !running && appliedBytes > 0 && (appliedBytes >= limits.logBytes() || expired);
    }

    void began(long nowNanos) {
        running = true;
        appliedBytes = 0;
        lastNanos = nowNanos;
    }

    void ended() {
        running = false;
    }

    /** The state was restored from a snapshot that is already on disk. */
    void restored(long nowNanos) {
        appliedBytes = 0;
        lastNanos = nowNanos;
    }
}
