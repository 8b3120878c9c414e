package io.odradek.broker.replica.follow;

import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ReplicaLogAdapter;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.controller.image.BrokerImage;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.compat.CompactionProgress;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.FetchableTopicResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replica fetcher for one leader, like Apache's ReplicaFetcherThread: fetches one event loop's partitions from that
 * broker, over one connection and in one fetch session. Confined to its event loop.
 *
 * <p>Records are streamed. A partition is listed once with its log end offset, and from then on the leader sends the
 * next records in response to whichever request is waiting there. Later requests only report progress. Several requests
 * can therefore be in flight, and an fsync that completes while one is waiting is reported with the next.
 * {@link FetchWindow} adapts their number to the link.
 */
final class ReplicaFetcher implements ReplicaFetcherConnection.FetchListener, FollowerFetchThrottle.FetchStream {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);

    /** While there is no traffic, a request may wait up to this many times the configured maximum wait. */
    private static final int MAX_IDLE_WAIT_FACTOR = 16;

    private final int leader;
    private final ShardContext context;
    private final ReplicaFetchSettings settings;
    private final FollowerFetchThrottle quota;
    private final ReplicaFetcherConnection link;
    private final Map<PartitionKey, PartitionFetchState> partitions = new LinkedHashMap<>();
    private final Set<PartitionKey> pendingUpdates = new LinkedHashSet<>();
    private final Set<PartitionKey> forgotten = new LinkedHashSet<>();
    private FetchWindow window = new FetchWindow();
    private boolean delayed;
    private int sessionId;
    private int sessionEpoch;
    private long brokerEpoch = -1;
    private boolean needsNewSession = true;
    private boolean openingSession;
    private long openingRequest;
    private final long maxIdleWaitMs;
    private boolean receivedData;
    private long waitMs;

    ReplicaFetcher(
            int leader,
            ShardContext context,
            ReplicaFetchSettings settings,
            ShardThrottle throttle,
            PeerTransport peers) {
        this.leader = leader;
        this.context = context;
        this.settings = settings;
        this.quota = new FollowerFetchThrottle(this, throttle, Math.max(1, settings.bytes()));
        this.link = new ReplicaFetcherConnection(leader, context, settings, peers, this);
        this.maxIdleWaitMs = Math.min(
                MAX_IDLE_WAIT_FACTOR * (long) settings.waitMs(),
                TimeUnit.NANOSECONDS.toMillis(settings.responseTimeoutNanos()) / 2);
    }

    int leader() {
        return leader;
    }

    boolean isStalled() {
        return link.isStalled();
    }

    boolean isIdle() {
        return partitions.isEmpty();
    }

    /** Whether this fetcher fetches the partition in its current leader epoch. */
    boolean follows(HostedPartition partition) {
        @Nullable PartitionFetchState known = partitions.get(partition.key());
        PartitionReplica replica = partition.replica();
        return known != null
                && replica.isFollower()
                && replica.leader() == leader
                && known.leaderEpoch() == replica.leaderEpoch();
    }

    void add(HostedPartition partition) {
        partitions.put(
                partition.key(),
                new PartitionFetchState(partition, partition.replica().leaderEpoch()));
        forgotten.remove(partition.key());
        scheduleUpdate(partition.key());
    }

    void remove(PartitionKey key) {
        @Nullable PartitionFetchState removed = partitions.remove(key);
        if (removed != null) {
            quota.forget(removed);
        }
        interrupt(key);
    }

    void progress(PartitionKey key) {
        @Nullable PartitionFetchState partition = partitions.get(key);
        if (partition != null && !partition.paused() && !partition.throttled()) {
            partition.markProgress();
            scheduleUpdate(key);
        }
    }

    @Override
    public void scheduleUpdate(PartitionKey key) {
        pendingUpdates.add(key);
        context.iteration().queueFetch();
    }

    void throttleChanged(PartitionKey key) {
        @Nullable PartitionFetchState partition = partitions.get(key);
        if (partition != null) {
            quota.throttleChanged(key, partition);
        }
    }

    @Override
    public void interrupt(PartitionKey key) {
        forgotten.add(key);
        pendingUpdates.remove(key);
    }

    @Override
    public void resume(PartitionKey key) {
        forgotten.remove(key);
        scheduleUpdate(key);
    }

    /** The leader may have moved or restarted, or this broker may have a new broker epoch. */
    void brokersChanged() {
        link.brokersChanged();
        for (PartitionFetchState partition : partitions.values()) {
            if (partition.paused()) {
                partition.resume();
                pendingUpdates.add(partition.partition().key());
            }
        }
        context.iteration().queueFetch();
    }

    void close() {
        link.close();
    }

    @Override
    public void connected() {
        needsNewSession = true;
        openingSession = false;
        window = new FetchWindow();
        endIteration();
    }

    @Override
    public void onBackoffElapsed() {
        endIteration();
    }

    // ------------------------------------------------------------------ requests

    /** Sends pending updates, and ensures that a request is always waiting at the leader. */
    void endIteration() {
        if (partitions.isEmpty()) {
            return;
        }
        if (!link.isConnected()) {
            link.connect();
            return;
        }
        @Nullable
        BrokerImage self =
                context.brokers().image().brokers().get(context.rules().brokerId());
        long epoch = self == null ? -1 : self.epoch();
        if (epoch != brokerEpoch) {
            brokerEpoch = epoch;
            needsNewSession = true;
        }
        if (openingSession) {
            return; // The response with the session id is not delayed, so wait for it.
        }
        if (needsNewSession) {
            startSession();
            return;
        }
        while (link.isConnected() && hasRequestToSend() && !awaitsPacing()) {
            send(sessionId, nextSessionEpoch(), buildTopics(pendingUpdates), forgottenTopics());
        }
    }

    private boolean hasRequestToSend() {
        return window.needsRequest() || (window.hasRoom() && !(pendingUpdates.isEmpty() && forgotten.isEmpty()));
    }

    private boolean awaitsPacing() {
        long delayNanos = window.delayNanos(context.now());
        if (delayNanos > 0 && !delayed) {
            delayed = true;
            Shard.Timer _ = context.loop()
                    .schedule(
                            () -> {
                                delayed = false;
                                endIteration();
                            },
                            delayNanos);
        }
        return delayNanos > 0;
    }

    /**
     * The maximum wait grows while neither side has anything to send; otherwise the idle cost of each broker would grow
     * with the size of the cluster.
     */
    private int waitMs(boolean active) {
        long configured = settings.waitMs();
        waitMs = active ? configured : Math.max(configured, Math.min(2 * waitMs, maxIdleWaitMs));
        return (int) waitMs;
    }

    /** Opens a new session; the leader immediately completes the previous session's waiting requests. */
    private void startSession() {
        needsNewSession = false;
        openingSession = true;
        partitions.values().forEach(PartitionFetchState::restart);
        forgotten.clear();
        sessionEpoch = 0;
        openingRequest = link.nextRequest();
        send(sessionId, 0, buildTopics(partitions.keySet()), List.of());
    }

    private int nextSessionEpoch() {
        sessionEpoch = sessionEpoch == Integer.MAX_VALUE ? 1 : sessionEpoch + 1;
        return sessionEpoch;
    }

    private List<FetchRequest.FetchTopic> buildTopics(Set<PartitionKey> keys) {
        Map<UUID, List<FetchRequest.FetchPartition>> topics = new LinkedHashMap<>();
        for (PartitionKey key : keys) {
            @Nullable PartitionFetchState partition = partitions.get(key);
            if (partition != null
                    && !partition.paused()
                    && !partition.partition().awaitsTruncation()
                    && partition.pendingUpdate() != PartitionFetchState.PendingUpdate.NOTHING
                    && (partition.pendingUpdate() != PartitionFetchState.PendingUpdate.START
                            || quota.mayStart(key, partition))) {
                topics.computeIfAbsent(key.topicId(), _ -> new ArrayList<>()).add(buildPartition(key, partition));
                partition.onUpdateSent(link.nextRequest());
            }
        }
        pendingUpdates.clear();
        List<FetchRequest.FetchTopic> result = new ArrayList<>(topics.size());
        topics.forEach((id, list) -> result.add(new FetchRequest.FetchTopic("", id, list)));
        return result;
    }

    private FetchRequest.FetchPartition buildPartition(PartitionKey key, PartitionFetchState partition) {
        var replicaLog = partition.partition().log();
        boolean start = partition.pendingUpdate() == PartitionFetchState.PendingUpdate.START;
        var request = FetchRequest.FetchPartition.builder();
        return (partition.partition().isCompacted()
                        ? CompactionProgress.with(request, replicaLog.cleanedTo())
                        : request)
                .partition(key.partition())
                .currentLeaderEpoch(partition.leaderEpoch())
                .fetchOffset(
                        start
                                ? replicaLog.logEndOffset()
                                : partition.partition().asFollower().acknowledgeable())
                .lastFetchedEpoch(start ? new ReplicaLogAdapter(replicaLog).latestEpoch() : -1)
                .logStartOffset(partition.partition().asFollower().reportedLogStart())
                .partitionMaxBytes(start ? quota.bytesMax(partition) : 0)
                // Under the page-cache policy this is the written offset, so that a leader with the sync policy does
                // not wait for an fsync that never comes.
                .flushedOffset(context.durability().durableOffset(new ReplicaLogAdapter(replicaLog)))
                .build();
    }

    private List<FetchRequest.ForgottenTopic> forgottenTopics() {
        if (forgotten.isEmpty()) {
            return List.of();
        }
        Map<UUID, List<Integer>> topics = new LinkedHashMap<>();
        for (PartitionKey key : forgotten) {
            topics.computeIfAbsent(key.topicId(), _ -> new ArrayList<>()).add(key.partition());
        }
        forgotten.clear();
        List<FetchRequest.ForgottenTopic> result = new ArrayList<>(topics.size());
        topics.forEach((id, list) -> result.add(new FetchRequest.ForgottenTopic("", id, list)));
        return result;
    }

    private void send(
            int session, int epoch, List<FetchRequest.FetchTopic> topics, List<FetchRequest.ForgottenTopic> forget) {
        boolean active = receivedData || window.isRefilling() || !(topics.isEmpty() && forget.isEmpty());
        link.send(FetchRequest.builder()
                .replicaState(new FetchRequest.ReplicaState(context.rules().brokerId(), brokerEpoch))
                .maxWaitMs(waitMs(active))
                .minBytes(1)
                .maxBytes(settings.responseBytes())
                .sessionId(session)
                .sessionEpoch(epoch)
                .topics(topics)
                .forgottenTopicsData(forget)
                .maxParkedFetches(window.onSend(context.now()))
                .build());
        receivedData = false;
    }

    // ------------------------------------------------------------------ responses

    @Override
    public void onResponse(long request, FetchResponse fetch) {
        if (openingSession && request == openingRequest) {
            openingSession = false;
            sessionId = fetch.sessionId();
            // Without a session every request lists all partitions.
            needsNewSession |= sessionId == 0;
        }
        receivedData |= !fetch.responses().isEmpty();
        window.onResponse(!fetch.responses().isEmpty(), recordBytes(fetch), context.now());
        for (FetchableTopicResponse topic : fetch.responses()) {
            for (PartitionData data : topic.partitions()) {
                PartitionKey key = new PartitionKey(topic.topicId(), data.partitionIndex());
                @Nullable PartitionFetchState partition = partitions.get(key);
                if (partition != null && partition.accepts(request)) {
                    handlePartition(key, partition, data);
                }
            }
        }
        context.iteration().queueFetch();
    }

    private static long recordBytes(FetchResponse fetch) {
        long bytes = 0;
        for (FetchableTopicResponse topic : fetch.responses()) {
            for (PartitionData data : topic.partitions()) {
                bytes += data.records() == null ? 0 : data.records().sizeInBytes();
            }
        }
        return bytes;
    }

    private void handlePartition(PartitionKey key, PartitionFetchState state, PartitionData data) {
        HostedPartition partition = state.partition();
        if (!follows(partition)) {
            return;
        }
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        try {
            switch (error) {
                case NONE -> handleRecords(key, state, data);
                case OFFSET_OUT_OF_RANGE -> restart(key, state, data.logStartOffset());
                case OFFSET_MOVED_TO_TIERED_STORAGE -> {
                    partition.asFollower().restartFromBucket();
                    pause(key, state, error);
                }
                case REPLICA_NOT_AVAILABLE -> {
                    // The leader considers another session of this broker to be current: one whose first request
                    // arrived late.
                    needsNewSession = true;
                    pause(key, state, error);
                }
                default -> pause(key, state, error);
            }
        } catch (LogException e) {
            if (e.isTransient()) {
                pause(key, state, ErrorCode.KAFKA_STORAGE_ERROR);
            } else {
                state.pause();
            }
            context.disk().logFailed(partition.access(), e);
        }
    }

    private void handleRecords(PartitionKey key, PartitionFetchState state, PartitionData data) throws LogException {
        HostedPartition partition = state.partition();
        if (data.divergingEpoch().endOffset() >= 0) {
            EpochEnd end = new EpochEnd(
                    data.divergingEpoch().epoch(), data.divergingEpoch().endOffset());
            if (!partition.asFollower().truncate(end)) {
                pause(key, state, ErrorCode.OFFSET_NOT_AVAILABLE);
                return;
            }
            state.restart();
            scheduleUpdate(key);
            return;
        }
        if (partition.asFollower().missedCompaction(CompactionProgress.of(data))) {
            // Below a tiered leader's local start, the next fetch leads to a restart from the bucket, with its
            // producers.
            PartitionAccess access = partition.access();
            long start = access.tier() == null
                    ? data.logStartOffset()
                    : Math.min(data.logStartOffset(), access.logStartOffset());
            restart(key, state, start);
            return;
        }
        int size = 0;
        if (data.records() instanceof ByteRecords(var bytes) && bytes.hasRemaining()) {
            size = bytes.remaining();
            if (data.logStartOffset() > partition.log().logStartOffset()) {
                // On a full disk, the append needs the space that this frees.
                partition
                        .asFollower()
                        .updateLeaderOffsets(state.leaderEpoch(), data.highWatermark(), data.logStartOffset());
            }
            if (partition.lacksTailMemory()) {
                // After a failed write, only a backoff keeps it from fetching again at once.
                partition.log().checkWrites();
                awaitBudget(key, state);
                return;
            }
            if (!partition.asFollower().appendFromLeader(bytes)) {
                pause(key, state, ErrorCode.CORRUPT_MESSAGE);
                return;
            }
            // A lagging follower may get its next chunk only after this report, which must not wait for an fsync.
            if (context.durability() == Durability.SYNC && partition.log().logEndOffset() < data.highWatermark()) {
                progress(key);
            }
        }
        quota.onFetched(key, state, size, partition.log().logEndOffset() >= data.highWatermark());
        partition.asFollower().updateLeaderOffsets(state.leaderEpoch(), data.highWatermark(), data.logStartOffset());
        partition.cleanedByAll(CompactionProgress.of(data));
        partition.asFollower().storeCleanedByAll();
        if (size > 0 && partition.mustDelayAppend()) {
            awaitBudget(key, state);
        }
    }

    private void awaitBudget(PartitionKey key, PartitionFetchState state) {
        state.pause();
        interrupt(key);
        state.partition().delayAppend(() -> resumeWithinBudget(key, state));
    }

    private void resumeWithinBudget(PartitionKey key, PartitionFetchState state) {
        if (partitions.get(key) != state || !state.paused()) {
            return;
        }
        if (state.partition().mustDelayAppend()) {
            state.partition().delayAppend(() -> resumeWithinBudget(key, state));
        } else {
            state.resume();
            resume(key);
        }
    }

    /** Empties the log and copies the leader's from its start. */
    private void restart(PartitionKey key, PartitionFetchState state, long logStart) throws LogException {
        state.partition().asFollower().restartAt(Math.max(0, logStart));
        state.restart();
        scheduleUpdate(key);
    }

    /** Backs off until the metadata changes or the backoff expires. */
    private void pause(PartitionKey key, PartitionFetchState state, ErrorCode error) {
        LOG.debug("Backing off fetching {} from broker {} after {}.", key, leader, error);
        state.pause();
        Shard.Timer _ = context.loop()
                .schedule(
                        () -> {
                            if (partitions.get(key) == state && state.paused()) {
                                state.resume();
                                scheduleUpdate(key);
                            }
                        },
                        state.backoff().nanosAfter(error, settings.backoffNanos()));
    }
}
