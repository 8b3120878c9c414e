package io.odradek.broker.fetch;

import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.fetch.FetchSessionPartitions.ResolvedPartition;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.batch.Compression;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The bounded cache of incremental fetch sessions (KIP-227) of one event loop. Confined to that loop. A session id
 * modulo the number of event loops identifies the loop that owns the session.
 */
public final class FetchSessionCache {
    private static final long EVICTABLE_NANOS = 120_000_000_000L;
    private static final long SWEEP_NANOS = 1_000_000_000;

    private final int index;
    private final Shard shard;
    private final PartitionShards shards;
    private final ReplicaManager service;
    private final MetadataView metadata;
    private final RandomGenerator random;

    private final FetchSessionLimits limits;
    private final int bytesMax;
    private final Map<Integer, FetchSession> byId = new LinkedHashMap<>(16, 0.75f, true);
    private final FetchTrace trace;
    private int partitions;
    private long lastSweepNanos;
    private long evictions;

    /**
     * @param limits shared by all event loops
     * @param bytesMax the maximum size of one response to a consumer
     */
    public FetchSessionCache(
            int index,
            ReplicaManager service,
            MetadataView metadata,
            RandomGenerator random,
            FetchSessionLimits limits,
            int bytesMax) {
        this.index = index;
        this.shards = service.shards();
        this.shard = shards.shard(index);
        this.trace = new FetchTrace(shard);
        this.service = service;
        this.metadata = metadata;
        this.random = random;

        this.limits = limits;
        this.lastSweepNanos = shard.nanoTime();
        this.bytesMax = bytesMax;
    }

    LogDirThreads io() {
        return service.io();
    }

    ConversionExecutor conversions() {
        return service.conversions();
    }

    Shard shard() {
        return shard;
    }

    /** Reports a corrupt batch to the partition. May be called from any thread. */
    void reportCorruption(FetchSessionPartition partition, long offset) {
        @Nullable FetchWatch watch = partition.watch();
        if (watch != null) {
            int shardIndex = partition.shard();
            shards.shard(shardIndex).execute(() -> service.replicas(shardIndex).reportCorruption(watch, offset));
        }
    }

    /** Reports a read error to the partition. May be called from any thread. */
    void reportReadFailure(FetchSessionPartition partition, IOException cause) {
        @Nullable FetchWatch watch = partition.watch();
        if (watch != null) {
            int shardIndex = partition.shard();
            shards.shard(shardIndex).execute(() -> service.replicas(shardIndex).reportReadFailure(watch, cause));
        }
    }

    ShardReplicas replicas(int shardIndex) {
        return service.replicas(shardIndex);
    }

    boolean isLocal(int shardIndex) {
        return shardIndex == index;
    }

    /** Runs the task on the given event loop; immediately if it is this one. */
    void runOn(int shardIndex, Runnable task) {
        if (isLocal(shardIndex)) {
            task.run();
        } else {
            shards.shard(shardIndex).execute(task);
        }
    }

    ClusterImage image() {
        return metadata.current();
    }

    ResolvedPartition resolve(String topic, UUID topicId, int partition, boolean byTopicId, boolean supportsZstd) {
        ClusterImage image = metadata.current();
        Optional<TopicImage> found = byTopicId ? image.topic(topicId) : image.topic(topic);
        if (found.isEmpty()) {
            return new ResolvedPartition(
                    topicId, -1, byTopicId ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        UUID id = found.get().id();
        if (partition < 0 || partition >= found.get().partitions().size()) {
            return new ResolvedPartition(id, -1, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (!supportsZstd
                && service.topicConfig(image, found.get().name(), TopicKeys.COMPRESSION_TYPE)
                        .equals(Compression.ZSTD.configName())) {
            return new ResolvedPartition(id, -1, ErrorCode.UNSUPPORTED_COMPRESSION_TYPE);
        }
        return new ResolvedPartition(id, shards.indexOf(id, partition), ErrorCode.NONE);
    }

    /**
     * Handles a request that continues a session of this event loop, or creates a session.
     *
     * @param follower the id of the fetching broker; -1 for a consumer
     */
    public void fetch(RequestContext context, FetchRequest request, Responder responder, int follower) {
        if (request.sessionEpoch() > 0) {
            continueSession(context, request, responder, follower);
            return;
        }
        if (request.sessionId() != 0) {
            closeSession(request.sessionId());
        }
        boolean keep = request.sessionEpoch() == 0 && admits(request, follower >= 0);
        if (keep || follower >= 0) {
            open(keep ? newId() : 0, context, request, responder, follower);
        } else {
            limits.sessionless()
                    .admit(
                            request,
                            countListed(request),
                            responder,
                            (admitted, charged) -> open(0, context, admitted, charged, follower));
        }
    }

    private void open(int id, RequestContext context, FetchRequest request, Responder responder, int follower) {
        int limit = follower >= 0 ? request.maxBytes() : Math.min(request.maxBytes(), bytesMax);
        if (FetchDownConverter.needsDownConversion(context.apiVersion())) {
            limit = Math.min(limit, ConversionExecutor.MAX_RESPONSE_BYTES);
        }
        PendingFetch call = new PendingFetch(context, request, responder, follower, limit, true, id);
        FetchSession session = FetchSession.open(id, this, call);
        session.submit(call);
        if (id != 0) {
            byId.put(id, session);
        }
    }

    private void continueSession(RequestContext context, FetchRequest request, Responder responder, int follower) {
        @Nullable FetchSession session = byId.get(request.sessionId());
        int limit = follower >= 0 ? request.maxBytes() : Math.min(request.maxBytes(), bytesMax);
        PendingFetch call = new PendingFetch(context, request, responder, follower, limit, false, request.sessionId());
        ErrorCode error = session == null ? ErrorCode.FETCH_SESSION_ID_NOT_FOUND : session.advance(call);
        if (session != null && error == ErrorCode.NONE && outgrowsLimits(session, request)) {
            closeSession(session.id());
            error = ErrorCode.FETCH_SESSION_ID_NOT_FOUND;
        }
        if (session == null || error != ErrorCode.NONE) {
            responder.reply(new FetchResponse(0, error.code(), 0, List.of(), List.of()));
            return;
        }
        session.submit(call);
    }

    /**
     * The event loop that owns the request's session.
     *
     * <p>A follower names the loop for its new session. A consumer's goes to the loop of its first partition, if that loop has all its partitions.
     * Otherwise it stays here, with its connection: it needs other loops anyway, and the groups that read one topic should not all crowd
     * onto the loop of the same partition.
     */
    public int shardIndexOf(FetchRequest request, boolean follower) {
        if (request.sessionId() > 0 && request.sessionEpoch() > 0) {
            return request.sessionId() % shards.count();
        }
        if (shards.count() == 1) {
            return index;
        }
        if (follower && request.sessionLoop() >= 0) {
            return request.sessionLoop() % shards.count();
        }
        int owner = -1;
        for (FetchRequest.FetchTopic topic : request.topics()) {
            Optional<TopicImage> found =
                    topic.topic().isEmpty() ? image().topic(topic.topicId()) : image().topic(topic.topic());
            UUID id = found.map(TopicImage::id).orElse(topic.topicId());
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                int next = shards.indexOf(id, partition.partition());
                if (owner >= 0 && next != owner) {
                    return index;
                }
                owner = next;
            }
        }
        return owner < 0 ? index : owner;
    }

    private void closeSession(int id) {
        int shardIndex = Math.floorMod(id, shards.count());
        if (shardIndex != index) {
            FetchSessionCache other = peers.get(shardIndex);
            shards.shard(shardIndex).execute(() -> other.closeSession(id));
            return;
        }
        @Nullable FetchSession session = byId.remove(id);
        if (session != null) {
            if (!session.isFollower()) {
                limits.releaseSlot();
            }
            session.close();
        }
    }

    private List<FetchSessionCache> peers = List.of();

    /** Links the caches of all event loops to each other. Call once, before any is used. */
    public static void linkPeers(List<FetchSessionCache> all) {
        all.forEach(sessions -> sessions.peers = List.copyOf(all));
    }

    private int newId() {
        while (true) {
            int high = random.nextInt(Integer.MAX_VALUE / shards.count() - 1);
            int id = high * shards.count() + index;
            if (id > 0 && !byId.containsKey(id)) {
                return id;
            }
        }
    }

    /** Follower sessions are always cached: there are only a few per peer. */
    private boolean admits(FetchRequest request, boolean follower) {
        evictIdle();
        if (follower || (limits.hasRoomFor(countListed(request)) && limits.tryTakeSlot())) {
            return true;
        }
        if (shard.nanoTime() - lastSweepNanos >= SWEEP_NANOS) {
            lastSweepNanos = shard.nanoTime();
            peers.forEach(peer -> peer.shard.execute(peer::evictIdle));
        }
        return false;
    }

    private boolean outgrowsLimits(FetchSession session, FetchRequest request) {
        return !session.isFollower()
                && !limits.hasRoomFor(countListed(request))
                && !limits.hasRoomFor(session.partitions.countNew(request));
    }

    private static int countListed(FetchRequest request) {
        int count = 0;
        for (FetchRequest.FetchTopic topic : request.topics()) {
            count += topic.partitions().size();
        }
        return count;
    }

    /** Called when partitions enter or leave a session. */
    void countPartitions(FetchSession session, int change) {
        if (session.id() != 0) {
            partitions += change;
            limits.countPartitions(session.isFollower() ? 0 : change);
        }
    }

    /** Every fetch of a consumer that found no slot comes here, so this visits only the least recently used sessions. */
    private void evictIdle() {
        long now = shard.nanoTime();
        while (!byId.isEmpty()) {
            FetchSession eldest = byId.values().iterator().next();
            if (now - eldest.lastUsedNanos() <= EVICTABLE_NANOS) {
                break;
            }
            closeSession(eldest.id());
            evictions++;
        }
    }

    /** The cache's size, and the number of sessions evicted for being idle. */
    public record CacheStats(int sessions, int partitions, long evictions) {}

    /** May be called from any thread. */
    public CompletableFuture<CacheStats> stats() {
        return CompletableFuture.supplyAsync(() -> new CacheStats(byId.size(), partitions, evictions), shard::execute);
    }

    FetchTrace trace() {
        return trace;
    }

    /** Starts or extends the trace of consumers' fetches, and returns it. May be called from any thread. */
    public CompletableFuture<FetchTrace.Snapshot> renewTrace() {
        return CompletableFuture.supplyAsync(trace::renew, shard::execute);
    }
}
