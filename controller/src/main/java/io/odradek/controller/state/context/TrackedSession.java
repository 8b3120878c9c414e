package io.odradek.controller.state.context;

import io.odradek.controller.image.event.Cause;
import io.odradek.log.io.Invariants;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What the {@link BrokerSessionTracker} knows of one broker. Confined to it. */
final class TrackedSession {
    /** After this long without a timeout, a broker's suspect timeout returns to its configured value. */
    private static final long SUSPECT_RESET_MS = 600_000;

    /** How far the broker's fencing for silence has come. A heartbeat ends both later phases. */
    enum Phase {
        LIVE,
        /** The session has expired, and {@code GradualFencing} has begun to move the broker's partitions. */
        DRAINING,
        /** The broker is fenced, but its stream is still open. */
        TIMED_OUT
    }

    final long epoch;
    final BrokerSessionTimeouts sessionTimeouts;

    /** In the order in which this leader accepted them. */
    final SortedSet<Long> streams = new TreeSet<>();

    long suspectMs;
    long lastHeartbeatMs;
    long unfencedSinceMs;

    /** Why the session has ended; null while it lasts. */
    @Nullable
    Cause lost;

    /** Why its process seems to have ended, while that awaits a witness. */
    @Nullable
    Cause refused;

    private Phase phase = Phase.LIVE;
    /** Whether a connection to it has closed or gone silent, and no stream is left. */
    boolean disconnected;
    /** Whether every witness has reached it since it was unfenced. */
    boolean reachedByAll;

    long resumedMs;
    long metadataOffset = -1;

    /** The controller's offset at the last heartbeat. */
    long offeredOffset = Long.MAX_VALUE;

    OptionalLong caughtUpMs = OptionalLong.empty();

    long shutdownOffset = -1;
    Set<UUID> cordoned = Set.of();

    TrackedSession(long epoch, BrokerSessionTimeouts sessionTimeouts, long lastHeartbeatMs) {
        this.epoch = epoch;
        this.sessionTimeouts = sessionTimeouts;
        this.suspectMs = sessionTimeouts.suspectMs();
        this.lastHeartbeatMs = lastHeartbeatMs;
        this.unfencedSinceMs = lastHeartbeatMs;
    }

    /**
     * If a timed-out broker was only slow, so that twice the suspect timeout would have sufficed, its timeout is
     * doubled. After a longer gap the fencing was justified, and the timeout stays.
     */
    void onHeartbeat(long nowMs) {
        long sinceHeartbeatMs = nowMs - lastHeartbeatMs;
        lastHeartbeatMs = nowMs;
        if (phase != Phase.LIVE) {
            // An interrupted fencing delays preferred leader elections like a complete one.
            unfencedSinceMs = isDraining() ? nowMs : unfencedSinceMs;
            phase = Phase.LIVE;
            resumedMs = nowMs;
            if (sinceHeartbeatMs < 2 * suspectMs) {
                suspectMs = Math.min(2 * suspectMs, sessionTimeouts.sessionMs());
            }
        } else if (nowMs - resumedMs > SUSPECT_RESET_MS) {
            suspectMs = sessionTimeouts.suspectMs();
        }
    }

    void onDraining() {
        Invariants.check(!isTimedOut(), "a broker that is fenced has no partitions to drain");
        phase = Phase.DRAINING;
    }

    /** Returns whether the session goes on, so that a heartbeat can resume it. */
    boolean onFenced() {
        boolean resumable = !isTimedOut() && hasStream();
        phase = Phase.TIMED_OUT;
        return resumable;
    }

    boolean isDraining() {
        return phase == Phase.DRAINING;
    }

    boolean isTimedOut() {
        return phase == Phase.TIMED_OUT;
    }

    /** Whether the broker counts as dead, whatever witnesses say. */
    boolean isGone() {
        return lost != null || isDraining();
    }

    boolean isAttached() {
        return phase == Phase.LIVE && hasStream();
    }

    private boolean hasStream() {
        return !streams.isEmpty() && lost == null;
    }
}
