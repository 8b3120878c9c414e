package io.odradek.controller.state.context;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.context.LivenessRule.Contact;
import io.odradek.controller.state.context.LivenessRule.Evidence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks broker liveness on the active controller, like Apache Kafka's BrokerHeartbeatManager: each broker's session
 * streams and last heartbeat. Not replicated; a new leader starts with a session without streams for every unfenced
 * broker. Confined to its owner.
 *
 * <p>A broker that is waiting for a response registers on further streams and keeps the one that responds first. A
 * session therefore holds every stream that the broker may still choose, and is disconnected when the last one ends.
 * {@link LivenessRule} decides when it has expired. No broker is unfenced without a session, because its death would go unnoticed.
 */
public final class BrokerSessionTracker {
    /** A longer gap between two expiry checks means that this process itself was paused. */
    private static final long PAUSE_MS = 300;

    private final Map<Integer, TrackedSession> byBroker = new TreeMap<>();
    private final Map<Integer, Boolean> openWithoutAcls = new TreeMap<>();
    private final ReportedReplicas reported = new ReportedReplicas();
    private final BrokerHealth health = new BrokerHealth();
    private final Witnesses witnesses = new Witnesses();
    private final RecentUsage usage;
    private BooleanSupplier canHandOver = () -> false;
    private long witnessedSinceMs;
    private long majoritySinceMs;
    private long lastCheckMs;
    private long awakeSinceMs;
    private long refusalsNeedWitnessUntilMs = Long.MIN_VALUE;

    /** Whether elections may have been left unfinished; always true for a new leader. */
    private boolean electionsDue = true;

    private BrokerSessionTracker(long nowMs) {
        this.usage = new RecentUsage(nowMs);
    }

    /** The initial state of a new leader, which knows only which brokers were unfenced. */
    public static BrokerSessionTracker forNewLeader(
            ClusterImage image, BrokerSessionTimeouts sessionTimeouts, long nowMs) {
        BrokerSessionTracker sessions = new BrokerSessionTracker(nowMs);
        sessions.lastCheckMs = nowMs;
        sessions.awakeSinceMs = nowMs;
        sessions.witnessedSinceMs = nowMs;
        sessions.majoritySinceMs = nowMs;
        for (BrokerImage broker : image.brokers().values()) {
            if (!broker.fenced()) {
                sessions.byBroker.put(broker.id(), new TrackedSession(broker.epoch(), sessionTimeouts, nowMs));
            }
        }
        return sessions;
    }

    public void attach(int brokerId, long epoch, long stream, BrokerSessionTimeouts sessionTimeouts, long nowMs) {
        TrackedSession session = new TrackedSession(epoch, sessionTimeouts, nowMs);
        session.streams.add(stream);
        @Nullable TrackedSession old = byBroker.put(brokerId, session);
        electionsDue |= old != null && old.isDraining();
        if (old != null && old.epoch == epoch) {
            session.streams.addAll(old.streams);
            session.metadataOffset = old.metadataOffset;
            session.shutdownOffset = old.shutdownOffset;
            session.cordoned = old.cordoned;
            session.unfencedSinceMs = old.isDraining() ? nowMs : old.unfencedSinceMs;
            session.suspectMs = Math.min(old.suspectMs, sessionTimeouts.sessionMs());
            session.resumedMs = old.resumedMs;
            session.reachedByAll = old.reachedByAll;
        }
    }

    /**
     * Records a heartbeat. It shows that the broker has chosen {@code stream} and abandoned older ones, whose end may
     * never be seen.
     *
     * @return false if the stream belongs to no session
     */
    public boolean onHeartbeat(int brokerId, long stream, long metadataOffset, long latestOffset, long nowMs) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session == null || session.lost != null || !session.streams.contains(stream)) {
            return false;
        }
        session.streams.headSet(stream).clear();
        // The response renews its lease, so the fencing must end here. It may have left partitions without a leader.
        electionsDue |= session.isDraining();
        if (metadataOffset >= Math.min(latestOffset, session.offeredOffset)) {
            session.caughtUpMs = OptionalLong.of(metadataOffset >= latestOffset ? nowMs : session.lastHeartbeatMs);
        }
        session.offeredOffset = latestOffset;
        session.onHeartbeat(nowMs);
        session.metadataOffset = Math.max(session.metadataOffset, metadataOffset);
        return true;
    }

    public void reportOpenWithoutAcls(int brokerId, boolean open) {
        openWithoutAcls.put(brokerId, open);
    }

    /** The broker's {@code allow.everyone.if.no.acl.found}; empty unless it has reported that to this leader. */
    public Optional<Boolean> openWithoutAcls(int brokerId) {
        return Optional.ofNullable(openWithoutAcls.get(brokerId));
    }

    /** Replaces the broker's set of cordoned log directories. */
    public void cordon(int brokerId, Set<UUID> directories) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session != null) {
            session.cordoned = directories;
        }
    }

    /** The broker's log directories that accept no new replicas. */
    public Set<UUID> cordoned(int brokerId) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        return session == null ? Set.of() : session.cordoned;
    }

    public void shuttingDown(int brokerId, long offset) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session != null) {
            session.shutdownOffset = offset;
        }
    }

    /** {@code brokerId} was unfenced. */
    public void onUnfenced(int brokerId, long nowMs) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session != null) {
            session.unfencedSinceMs = nowMs;
            session.reachedByAll = false;
        }
    }

    /** How long {@code brokerId} has been unfenced, as far as this leader knows. */
    public long unfencedMs(int brokerId, long nowMs) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        return session == null ? 0 : nowMs - session.unfencedSinceMs;
    }

    public boolean electionsDue() {
        return electionsDue;
    }

    public void electionsDue(boolean due) {
        electionsDue = due;
    }

    /** The offset of the batch that began the broker's controlled shutdown; -1 if it is not shutting down. */
    public long shutdownOffset(int brokerId) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        return session == null ? -1 : session.shutdownOffset;
    }

    long metadataOffset(int brokerId) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        return session == null ? -1 : session.metadataOffset;
    }

    /**
     * Whether every unfenced, connected broker of {@code image}, other than {@code except}, has replayed metadata up to
     * {@code offset}.
     */
    public boolean allBrokersReached(ClusterImage image, long offset, int except) {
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

    /** Whether a live process of {@code brokerId} has a session stream to this controller. */
    public boolean attached(int brokerId) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        return session != null && session.isAttached();
    }

    /**
     * Removes an ended stream; returns whether it was the session's last.
     *
     * @param goodbye whether the broker has announced that it exits
     */
    public boolean detach(int brokerId, long stream, boolean goodbye) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session == null || !session.streams.remove(stream) || (!session.streams.isEmpty() && !goodbye)) {
            return false;
        }
        session.disconnected = true;
        if (goodbye) {
            markLost(brokerId, CauseCode.SESSION_CLOSED.because("broker " + brokerId + " has ended its session"));
        }
        return true;
    }

    /** Another connection to the broker's node has failed. That counts like the end of a stream while it has none. */
    public void markDisconnected(int brokerId) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session != null && session.streams.isEmpty()) {
            session.disconnected = true;
        }
    }

    /** Whether the broker's session lasts, but has no stream; if {@code broken}, only after a failed connection. */
    public boolean lacksStream(int brokerId, boolean broken) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        return session != null
                && session.lost == null
                && session.streams.isEmpty()
                && (session.disconnected || !broken);
    }

    /** The broker waits for the response to a heartbeat, so that it cannot send the next. */
    public void excuseSilence(int brokerId, long nowMs) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session != null && session.isAttached()) {
            session.lastHeartbeatMs = nowMs;
        }
    }

    /** The broker's process is known to be dead. */
    public void markLost(int brokerId, Cause cause) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session != null && session.lost == null) {
            session.lost = cause;
        }
    }

    /**
     * The broker's host refuses connections. That ends its session at once, unless another has just done the same: a firewall in front of
     * this controller could be answering for all of them.
     */
    public void onRefused(int brokerId, Cause cause, long nowMs) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session == null) {
            return;
        }
        if (nowMs >= refusalsNeedWitnessUntilMs) {
            markLost(brokerId, cause);
        }
        session.refused = cause;
        refusalsNeedWitnessUntilMs = nowMs + session.sessionTimeouts.sessionMs();
    }

    /** Why a broker whose session has expired is fenced. */
    public Cause expiryCause(ClusterImage image, int brokerId, long nowMs) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session == null) {
            return CauseCode.HEARTBEAT_TIMEOUT.because("broker " + brokerId + " sent no heartbeat");
        }
        @Nullable BrokerImage broker = image.brokers().get(brokerId);
        if (broker != null && broker.inControlledShutdown() && (session.lost != null || session.disconnected)) {
            return CauseCode.CONTROLLED_SHUTDOWN.because("broker " + brokerId + " has shut down");
        }
        if (session.lost != null) {
            return session.lost;
        }
        if (session.refused != null && !witnesses.vouchFor(brokerId)) {
            return session.refused;
        }
        String testimony = switch (witnesses.about(brokerId)) {
            case NONE -> "";
            case REACHED -> ", although other brokers reach it";
            case DISPUTED, UNREACHABLE -> ", and another broker cannot reach it";
        };
        return session.disconnected
                ? CauseCode.SESSION_CLOSED.because("the connection to broker " + brokerId + " failed" + testimony)
                : CauseCode.HEARTBEAT_TIMEOUT.because("broker %d sent no heartbeat for %d ms%s"
                        .formatted(brokerId, nowMs - session.lastHeartbeatMs, testimony));
    }

    /** {@code brokerId} was fenced after its session expired. While its stream is open, it may resume heartbeats. */
    public void onFenced(int brokerId) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session != null && !session.onFenced()) {
            byBroker.remove(brokerId);
        }
    }

    /** {@code brokerId} counts as inactive until it is fenced, sends a heartbeat or registers. */
    public void onDraining(int brokerId) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        if (session != null) {
            session.onDraining();
        }
    }

    public boolean isDraining(int brokerId) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        return session != null && session.isDraining();
    }

    /** Whether a {@code GradualFencing} is in progress. */
    public boolean anyDraining() {
        for (TrackedSession session : byBroker.values()) {
            if (session.isDraining()) {
                return true;
            }
        }
        return false;
    }

    public void remove(int brokerId) {
        byBroker.remove(brokerId);
    }

    /** Sets how to learn whether another controller can take over; by default none can. */
    public void handOverIf(BooleanSupplier possible) {
        canHandOver = possible;
    }

    /** The brokers whose sessions have expired, by id. */
    public SortedSet<Integer> expired(ClusterImage image, long nowMs) {
        SortedSet<Integer> expired = judge(image, nowMs).dead();
        byBroker.forEach((id, session) -> {
            // A broker that is not active leads nothing, so no second witness is needed.
            boolean overdue = !session.isTimedOut() && isOverdue(session, nowMs);
            if (session.isGone() || (!CommandContext.isActive(image, id) && (session.disconnected || overdue))) {
                expired.add(id);
            }
        });
        return expired;
    }

    /** The brokers for which another controller should take over. */
    public SortedSet<Integer> reasonsToHandOver(ClusterImage image, long nowMs) {
        return judge(image, nowMs).handOverFor();
    }

    /** Notes that liveness was checked, which shows that this process is not paused, and since when it has heard from brokers. */
    public void onChecked(ClusterImage image, long nowMs) {
        List<Evidence> brokers = evidence(image, nowMs);
        witnessedSinceMs = witnessedSinceMs(brokers, nowMs);
        majoritySinceMs = majoritySinceMs(brokers, nowMs);
        awakeSinceMs = awakeSinceMs(nowMs);
        lastCheckMs = nowMs;
    }

    private long awakeSinceMs(long nowMs) {
        return nowMs - lastCheckMs > PAUSE_MS ? nowMs : awakeSinceMs;
    }

    private long witnessedSinceMs(List<Evidence> brokers, long nowMs) {
        return brokers.stream().allMatch(Evidence::isAbsent) ? nowMs : witnessedSinceMs;
    }

    private long majoritySinceMs(List<Evidence> brokers, long nowMs) {
        return LivenessRule.hasLostMost(brokers) ? nowMs : majoritySinceMs;
    }

    private List<Evidence> evidence(ClusterImage image, long nowMs) {
        List<Evidence> brokers = new ArrayList<>();
        byBroker.forEach((id, session) -> {
            @Nullable BrokerImage broker = image.brokers().get(id);
            if (broker != null && CommandContext.isActive(image, id)) {
                var timeouts = new BrokerSessionTimeouts(session.sessionTimeouts.sessionMs(), session.suspectMs);
                brokers.add(new Evidence(
                        id,
                        broker.rack(),
                        contact(session, nowMs),
                        timeouts,
                        nowMs - session.lastHeartbeatMs,
                        witnesses.about(id),
                        session.refused != null));
            }
        });
        return brokers;
    }

    private LivenessRule.Verdict judge(ClusterImage image, long nowMs) {
        List<Evidence> brokers = evidence(image, nowMs);
        Set<String> incompleteRacks = image.brokers().values().stream()
                .filter(broker -> !CommandContext.isActive(image, broker.id()))
                .map(BrokerImage::rack)
                .collect(Collectors.toSet());
        return new LivenessRule(
                        brokers,
                        incompleteRacks,
                        nowMs - witnessedSinceMs(brokers, nowMs),
                        nowMs - majoritySinceMs(brokers, nowMs))
                .decide(canHandOver);
    }

    private Contact contact(TrackedSession session, long nowMs) {
        if (session.isGone()) {
            return Contact.GONE;
        }
        if (isOverdue(session, nowMs)) {
            return Contact.OVERDUE;
        }
        if (session.disconnected) {
            return Contact.DISCONNECTED;
        }
        return isResponsive(session, nowMs) ? Contact.RESPONSIVE : Contact.LATE;
    }

    private static boolean isResponsive(TrackedSession session, long nowMs) {
        return session.isAttached() && 2 * (nowMs - session.lastHeartbeatMs) <= session.suspectMs;
    }

    /** Unfenced brokers that have no stream, or that have missed heartbeats. */
    public Set<Integer> unresponsive(long nowMs) {
        Set<Integer> unresponsive = new HashSet<>();
        byBroker.forEach((id, session) -> {
            if (!session.isTimedOut() && !isResponsive(session, nowMs)) {
                unresponsive.add(id);
            }
        });
        return unresponsive;
    }

    /**
     * Gives witnesses to the brokers that are missed, and to those of {@code leaderCandidates} that are newcomers.
     *
     * @param leaderCandidates the brokers that are to regain leaderships
     */
    public void assignWitnesses(ClusterImage image, Set<Integer> leaderCandidates, long nowMs) {
        List<BrokerImage> available = new ArrayList<>();
        List<Integer> absent = new ArrayList<>();
        List<Integer> newcomers = new ArrayList<>();
        byBroker.forEach((id, session) -> {
            @Nullable BrokerImage broker = image.brokers().get(id);
            if (broker == null || !CommandContext.isActive(image, id) || session.isGone()) {
                return;
            }
            if (!isResponsive(session, nowMs)) {
                // After an election most brokers reconnect in a moment.
                if (session.disconnected
                        || session.refused != null
                        || 2 * (nowMs - session.lastHeartbeatMs) > session.suspectMs) {
                    absent.add(id);
                }
            } else if (!health.isUnreachable(id)) {
                available.add(broker);
                if (leaderCandidates.contains(id) && !session.reachedByAll) {
                    newcomers.add(id);
                }
            }
        });
        Set<Integer> confirmed = witnesses.assign(available, absent, newcomers);
        byBroker.forEach((id, session) -> session.reachedByAll |= confirmed.contains(id));
    }

    public Witnesses witnesses() {
        return witnesses;
    }

    /** Whether a broker has sent no heartbeat for its suspect timeout, not counting pauses of this controller. */
    public boolean isOverdue(int brokerId, long nowMs) {
        @Nullable TrackedSession session = byBroker.get(brokerId);
        return session == null || isOverdue(session, nowMs);
    }

    private boolean isOverdue(TrackedSession session, long nowMs) {
        return nowMs - Math.max(session.lastHeartbeatMs, awakeSinceMs(nowMs)) >= session.suspectMs;
    }

    public BrokerHealth health() {
        return health;
    }

    public RecentUsage usage() {
        return usage;
    }

    public ReportedReplicas reported() {
        return reported;
    }

    /** A connected broker's metadata offset and the time since its last heartbeat. */
    public record BrokerProgress(int brokerId, long metadataOffset, long sinceHeartbeatMs, OptionalLong caughtUpMs) {}

    /** The progress of all connected brokers. */
    public List<BrokerProgress> brokerProgress(long nowMs) {
        List<BrokerProgress> brokerProgress = new ArrayList<>();
        byBroker.forEach((id, session) -> {
            if (attached(id)) {
                brokerProgress.add(new BrokerProgress(
                        id, session.metadataOffset, nowMs - session.lastHeartbeatMs, session.caughtUpMs));
            }
        });
        return brokerProgress;
    }

    /** Unfenced brokers of {@code image} that have no stream to this leader yet. */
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
