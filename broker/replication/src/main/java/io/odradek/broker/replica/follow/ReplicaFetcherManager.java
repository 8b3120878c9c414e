package io.odradek.broker.replica.follow;

import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.throttle.ShardThrottle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Manages the replica fetchers of one event loop, one for each broker that leads any of its partitions, and the sessions
 * whose connections are on it. Confined to that event loop.
 */
public final class ReplicaFetcherManager {
    private final ShardContext context;
    private final FetcherLoops loops;
    private final IntFunction<ReplicaFetcherManager> managers;
    private final ReplicaFetchSettings settings;
    private final ShardThrottle throttle;
    private final PeerTransport peers;
    private final Map<Integer, ReplicaFetcher> byLeader = new HashMap<>();
    private final Map<PartitionKey, ReplicaFetcher> byPartition = new HashMap<>();
    private final Map<Integer, ReplicaFetchSession> sessions = new HashMap<>();
    private int fetcherCount = 1;
    private boolean endingIteration;
    private boolean closed;

    /** @param managers those of all event loops, by index */
    public ReplicaFetcherManager(
            ShardContext context,
            FetcherLoops loops,
            IntFunction<ReplicaFetcherManager> managers,
            ReplicaFetchSettings settings,
            ShardThrottle throttle,
            PeerTransport peers) {
        this.context = context;
        this.loops = loops;
        this.managers = managers;
        this.settings = settings;
        this.throttle = throttle;
        this.peers = peers;
    }

    /** Assigns the replica to the fetcher of its current leader, if that has changed. */
    public void assign(HostedPartition partition) {
        PartitionReplica replica = partition.replica();
        @Nullable ReplicaFetcher current = byPartition.get(partition.key());
        if (current != null && current.follows(partition)) {
            return;
        }
        if (current != null) {
            remove(partition);
        }
        if (replica.isFollower() && !closed) {
            ReplicaFetcher fetcher = byLeader.computeIfAbsent(replica.leader(), this::newFetcher);
            byPartition.put(partition.key(), fetcher);
            fetcher.add(partition);
        }
    }

    private ReplicaFetcher newFetcher(int leader) {
        int connectionLoop = loops.connectionLoop(leader, fetcherCount);
        ReplicaFetcherManager owner = managers.apply(connectionLoop);
        Consumer<Consumer<ReplicaFetchSession>> session =
                action -> loops.runOn(connectionLoop, () -> owner.withSession(leader, action));
        var fetcher = new ReplicaFetcher(leader, loops.own(), context, settings, throttle, session);
        int sessionLoop = loops.sessionLoop(context.rules().brokerId(), fetcherCount);
        session.accept(shared -> shared.join(fetcher, sessionLoop));
        return fetcher;
    }

    /** A session exists while it has a fetcher. */
    private void withSession(int leader, Consumer<ReplicaFetchSession> action) {
        if (closed) {
            return;
        }
        ReplicaFetchSession session =
                sessions.computeIfAbsent(leader, id -> new ReplicaFetchSession(id, context, loops, settings, peers));
        action.accept(session);
        if (session.isIdle()) {
            sessions.remove(leader);
            session.close();
        }
        if (!endingIteration) {
            context.iteration().queueFetch();
        }
    }

    /** Sets the number of connections to each leader, and moves the partitions to them. */
    public void setFetcherCount(int count) {
        int usable = Math.min(count, loops.all().size());
        if (usable != fetcherCount) {
            fetcherCount = usable;
            removeAll().forEach(this::assign);
        }
    }

    private List<HostedPartition> removeAll() {
        List<HostedPartition> all = byLeader.values().stream()
                .flatMap(fetcher -> fetcher.partitions().stream())
                .toList();
        all.forEach(this::remove);
        return all;
    }

    public void remove(HostedPartition partition) {
        @Nullable ReplicaFetcher fetcher = byPartition.remove(partition.key());
        if (fetcher != null) {
            fetcher.remove(partition.key());
            if (fetcher.isIdle()) {
                fetcher.close();
                byLeader.remove(fetcher.leader(), fetcher);
            }
        }
    }

    /** Called when the replica's throttling may have changed. */
    public void throttleChanged(HostedPartition partition) {
        @Nullable ReplicaFetcher fetcher = byPartition.get(partition.key());
        if (fetcher != null) {
            fetcher.throttleChanged(partition.key());
        }
    }

    /** Called when the replica has progress to report, such as a completed fsync. */
    public void progress(PartitionKey key) {
        @Nullable ReplicaFetcher fetcher = byPartition.get(key);
        if (fetcher != null) {
            fetcher.progress(key);
        }
    }

    /** The leaders from which fetches fail or are overdue. */
    public List<Integer> stalledLeaders() {
        return sessions.entrySet().stream()
                .filter(session -> session.getValue().isStalled())
                .map(Map.Entry::getKey)
                .toList();
    }

    public void brokersChanged() {
        sessions.values().forEach(ReplicaFetchSession::brokersChanged);
        byLeader.values().forEach(ReplicaFetcher::brokersChanged);
        context.iteration().queueFetch();
    }

    public void endIteration() {
        endingIteration = true; // The sessions' turn follows, so updates need no further iteration.
        // Plain loops: with a forEach that other callers share, the JIT compiler would compile all of this twice.
        for (ReplicaFetcher fetcher : byLeader.values()) {
            fetcher.endIteration();
        }
        endingIteration = false;
        for (ReplicaFetchSession session : sessions.values()) {
            session.endIteration();
        }
    }

    public void close() {
        closed = true;
        removeAll();
        sessions.values().forEach(ReplicaFetchSession::close);
        sessions.clear();
    }
}
