package io.odradek.controller.state;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Which brokers are alive, as this leader knows it: who holds a stream, and since when each has
 * been silent. Not replicated; a new leader begins with every unfenced broker unheard of. Confined
 * to its owner.
 *
 * <p>A broker that waits for an answer registers on further streams and keeps the one that answers first. So a session
 * has every stream that the broker may still choose, and is lost with the last. No broker is unfenced without a
 * session, for nothing would notice its death.
 */
public final class BrokerSessionTracker {
    /** Looks are closer together than this, unless this process itself was held up. */
    private static final long PAUSE_MS = 300;

    /** A broker that was not put out for so long is suspected as soon as any other again. */
    private static final long SUSPECT_RESET_MS = 600_000;

    private final Map<Integer, SessionState> byBroker = new HashMap<>();
    private final ReportedReplicas reported = new ReportedReplicas();
    private final BrokerHealth health = new BrokerHealth();
    private long lastCheckMs;
    private long awakeSinceMs;

    /** Elections were begun and may not have been ended: always so for a new leader. */
    private boolean electionsDue = true;

    private static final class SessionState {
        final long epoch;
        final BrokerSessionTimeouts sessionTimeouts;

        /** In the order in which this leader has accepted them. */
        final SortedSet<Long> streams = new TreeSet<>();

        long suspectMs;
        long lastHeartbeatMs;
        long unfencedSinceMs;
        boolean lost;
        boolean timedOut;
        long resumedMs;
        long metadataOffset = -1;
        long shutdownOffset = -1;
        Set<UUID> cordoned = Set.of();

        SessionState(long epoch, BrokerSessionTimeouts sessionTimeouts, long lastHeartbeatMs) {
            this.epoch = epoch;
            this.sessionTimeouts = sessionTimeouts;
            this.suspectMs = sessionTimeouts.suspectMs();
            this.lastHeartbeatMs = lastHeartbeatMs;
            this.unfencedSinceMs = lastHeartbeatMs;
        }

        /**
         * One that was only slow, so that twice the time would have done, is given it before it is
         * suspected again. After a longer silence the suspicion was right, and stays as quick.
         */
        void onHeartbeat(long nowMs) {
            long sinceHeartbeatMs = nowMs - lastHeartbeatMs;
            lastHeartbeatMs = nowMs;
            if (timedOut) {
                timedOut = false;
                resumedMs = nowMs;
                if (sinceHeartbeatMs < 2 * suspectMs) {
                    suspectMs = Math.min(2 * suspectMs, sessionTimeouts.sessionMs());
                }
            } else if (nowMs - resumedMs > SUSPECT_RESET_MS) {
                suspectMs = sessionTimeouts.suspectMs();
            }
        }

        boolean isAttached() {
            return !streams.isEmpty() && !lost && !timedOut;
        }
    }

    /** What a new leader knows: nothing but who was unfenced. */
    static BrokerSessionTracker forNewLeader(ClusterImage image, BrokerSessionTimeouts sessionTimeouts, long nowMs) {
        BrokerSessionTracker sessions = new BrokerSessionTracker();
        sessions.lastCheckMs = nowMs;
        sessions.awakeSinceMs = nowMs;
        for (BrokerImage broker : image.brokers().values()) {
            if (!broker.fenced()) {
                sessions.byBroker.put(broker.id(), new SessionState(broker.epoch(), sessionTimeouts, nowMs));
            }
        }
        return sessions;
    }

    void attach(int brokerId, long epoch, long stream, BrokerSessionTimeouts sessionTimeouts, long nowMs) {
        SessionState session = new SessionState(epoch, sessionTimeouts, nowMs);
        session.streams.add(stream);
        @Nullable SessionState old = byBroker.put(brokerId, session);
        if (old != null && old.epoch == epoch) {
            session.streams.addAll(old.streams);
            session.metadataOffset = old.metadataOffset;
            session.shutdownOffset = old.shutdownOffset;
            session.cordoned = old.cordoned;
            session.unfencedSinceMs = old.unfencedSinceMs;
            session.suspectMs = Math.min(old.suspectMs, sessionTimeouts.sessionMs());
            session.resumedMs = old.resumedMs;
        }
    }

    /**
     * A heartbeat came. The broker has chosen {@code stream} then, and given up older ones, whose end may never arrive.
     *
     * @return false when the stream belongs to no session
     */
    boolean onHeartbeat(int brokerId, long stream, long metadataOffset, long nowMs) {
        @Nullable SessionState session = byBroker.get(brokerId);
        if (session == null || session.lost || !session.streams.contains(stream)) {
            return false;
        }
        session.streams.headSet(stream).clear();
        session.onHeartbeat(nowMs);
        session.metadataOffset = Math.max(session.metadataOffset, metadataOffset);
        return true;
    }

    /** These directories of {@code brokerId}, and no others, take no new replicas. */
    void cordon(int brokerId, Set<UUID> directories) {
        @Nullable SessionState session = byBroker.get(brokerId);
        if (session != null) {
            session.cordoned = directories;
        }
    }

    /** The directories of {@code brokerId} that take no new replicas. */
    Set<UUID> cordoned(int brokerId) {
        @Nullable SessionState session = byBroker.get(brokerId);
        return session == null ? Set.of() : session.cordoned;
    }

    void shuttingDown(int brokerId, long offset) {
        @Nullable SessionState session = byBroker.get(brokerId);
        if (session != null) {
            session.shutdownOffset = offset;
        }
    }

    /** {@code brokerId} was unfenced. */
    void onUnfenced(int brokerId, long nowMs) {
        @Nullable SessionState session = byBroker.get(brokerId);
        if (session != null) {
            session.unfencedSinceMs = nowMs;
        }
    }

    /** For how long {@code brokerId} has been in service, as far as this leader knows. */
    long unfencedMs(int brokerId, long nowMs) {
        @Nullable SessionState session = byBroker.get(brokerId);
        return session == null ? 0 : nowMs - session.unfencedSinceMs;
    }

    boolean electionsDue() {
        return electionsDue;
    }

    void electionsDue(boolean due) {
        electionsDue = due;
    }

    /** Offset of the batch that moved a stopping broker's leaderships away; -1 when it is not. */
    long shutdownOffset(int brokerId) {
        @Nullable SessionState session = byBroker.get(brokerId);
        return session == null ? -1 : session.shutdownOffset;
    }

    long metadataOffset(int brokerId) {
        @Nullable SessionState session = byBroker.get(brokerId);
        return session == null ? -1 : session.metadataOffset;
    }

    /**
     * Whether every unfenced broker of {@code image} that holds a stream, but for {@code except}, has
     * replayed metadata up to {@code offset}.
     */
    boolean allBrokersReached(ClusterImage image, long offset, int except) {
        for (BrokerImage broker : image.brokers().values()) {
            if (broker.id() != except
                    && !broker.fenced()
                    && attached(broker.id())
                    && metadataOffset(broker.id()) < offset) {
                return false;
            }
        }
        return true;
    }

    /** A live process of {@code brokerId} holds a stream to us. */
    public boolean attached(int brokerId) {
        @Nullable SessionState session = byBroker.get(brokerId);
        return session != null && session.isAttached();
    }

    /** Stream {@code stream} ended; says whether it was the broker's last. */
    boolean detach(int brokerId, long stream) {
        @Nullable SessionState session = byBroker.get(brokerId);
        if (session == null || !session.streams.remove(stream) || !session.streams.isEmpty()) {
            return false;
        }
        session.lost = true;
        return true;
    }

    /** The broker's process is known to be gone. */
    void markLost(int brokerId) {
        @Nullable SessionState session = byBroker.get(brokerId);
        if (session != null) {
            session.lost = true;
        }
    }

    /**
     * {@code brokerId} was fenced because nothing was heard of it. While its stream stands it may
     * speak again.
     */
    void onFenced(int brokerId) {
        @Nullable SessionState session = byBroker.get(brokerId);
        if (session != null && session.isAttached()) {
            session.timedOut = true;
        } else {
            byBroker.remove(brokerId);
        }
    }

    void remove(int brokerId) {
        byBroker.remove(brokerId);
    }

    /**
     * Brokers whose stream ended or that were silent for too long, in order. Too long is less while
     * most others are heard in time: then it is the broker that does not answer, not this process
     * or a machine under load that does not get round to listening.
     */
    SortedSet<Integer> expired(long nowMs) {
        if (nowMs - lastCheckMs > PAUSE_MS) {
            awakeSinceMs = nowMs;
        }
        lastCheckMs = nowMs;
        SortedSet<Integer> expired = new TreeSet<>();
        byBroker.forEach((id, session) -> {
            boolean heartbeatsMissed = !session.timedOut
                    && (nowMs - session.lastHeartbeatMs >= session.sessionTimeouts.sessionMs() || isSuspect(session, nowMs));
            if (session.lost || heartbeatsMissed) {
                expired.add(id);
            }
        });
        return expired;
    }

    /** Brokers in service that hold no stream, or that have missed heartbeats. */
    Set<Integer> unresponsive(long nowMs) {
        Set<Integer> unresponsive = new HashSet<>();
        byBroker.forEach((id, session) -> {
            if (!session.timedOut && (!session.isAttached() || 2 * (nowMs - session.lastHeartbeatMs) > session.suspectMs)) {
                unresponsive.add(id);
            }
        });
        return unresponsive;
    }

    /** Whether a broker has been silent for its suspect timeout, while this controller was able to listen. */
    boolean isOverdue(int brokerId, long nowMs) {
        @Nullable SessionState session = byBroker.get(brokerId);
        return session == null || isOverdue(session, nowMs);
    }

    private boolean isOverdue(SessionState session, long nowMs) {
        return nowMs - Math.max(session.lastHeartbeatMs, awakeSinceMs) >= session.suspectMs;
    }

    public BrokerHealth health() {
        return health;
    }

    ReportedReplicas reported() {
        return reported;
    }

    private boolean isSuspect(SessionState suspect, long nowMs) {
        if (!isOverdue(suspect, nowMs)) {
            return false;
        }
        int others = 0;
        int responsive = 0;
        for (SessionState session : byBroker.values()) {
            if (session != suspect && !session.timedOut) {
                others++;
                responsive += session.isAttached() && isOnTime(session, nowMs) ? 1 : 0;
            }
        }
        return 2 * responsive > others;
    }

    private static boolean isOnTime(SessionState session, long nowMs) {
        return nowMs - session.lastHeartbeatMs < session.sessionTimeouts.suspectMs();
    }

    /** A broker that holds a stream: how far it has replayed, and for how long it was silent. */
    public record BrokerProgress(int brokerId, long metadataOffset, long sinceHeartbeatMs) {}

    /** Everyone who holds a stream. */
    public List<BrokerProgress> brokerProgress(long nowMs) {
        List<BrokerProgress> brokerProgress = new ArrayList<>();
        byBroker.forEach((id, session) -> {
            if (attached(id)) {
                brokerProgress.add(new BrokerProgress(id, session.metadataOffset, nowMs - session.lastHeartbeatMs));
            }
        });
        return brokerProgress;
    }

    /** Unfenced brokers of {@code image} that hold no stream to this leader (yet). */
    public List<BrokerImage> unattached(ClusterImage image) {
        List<BrokerImage> unattached = new ArrayList<>();
        for (BrokerImage broker : image.brokers().values()) {
            if (!broker.fenced() && !attached(broker.id())) {
                unattached.add(broker);
            }
        }
        return unattached;
    }
}
