package io.odradek.broker.replica.follow;

import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ReplicaLogAdapter;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches one event loop's partitions from one leader, like Apache's ReplicaFetcherThread: decides what the leader must
 * be told about each, and applies what it sends. The connection belongs to a {@link ReplicaFetchSession}, which may be
 * on another event loop. Confined to its own.
 */
final class ReplicaFetcher implements ReplicaFetchSession.Fetcher, FollowerFetchThrottle.FetchStream {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);

    private final int leader;
    private final int loop;
    private final ShardContext context;
    private final ReplicaFetchSettings settings;
    private final FollowerFetchThrottle quota;
    private final Consumer<Consumer<ReplicaFetchSession>> session;
    private final Map<PartitionKey, PartitionFetchState> partitions = new LinkedHashMap<>();
    private final Set<PartitionKey> pendingUpdates = new LinkedHashSet<>();
    private final Set<PartitionKey> forgotten = new LinkedHashSet<>();

    /** That of the session; 0 until it has asked for the partitions. */
    private long generation;

    private long updates;

    /**
     * @param loop the index of its event loop
     * @param session runs an action on its session's event loop
     */
    ReplicaFetcher(
            int leader,
            int loop,
            ShardContext context,
            ReplicaFetchSettings settings,
            ShardThrottle throttle,
            Consumer<Consumer<ReplicaFetchSession>> session) {
        this.leader = leader;
        this.loop = loop;
        this.context = context;
        this.settings = settings;
        this.quota = new FollowerFetchThrottle(this, throttle, Math.max(1, settings.bytes()));
        this.session = session;
    }

    int leader() {
        return leader;
    }

    @Override
    public int loop() {
        return loop;
    }

    boolean isIdle() {
        return partitions.isEmpty();
    }

    List<HostedPartition> partitions() {
        return partitions.values().stream().map(PartitionFetchState::partition).toList();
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
        for (PartitionFetchState partition : partitions.values()) {
            if (partition.paused()) {
                partition.resume();
                pendingUpdates.add(partition.partition().key());
            }
        }
        context.iteration().queueFetch();
    }

    /** Leaves the session. Call it once there is no partition left. */
    void close() {
        endIteration();
        session.accept(shared -> shared.leave(this));
    }

    // ------------------------------------------------------------------ requests

    @Override
    public void listAll(long newGeneration) {
        generation = newGeneration;
        partitions.values().forEach(PartitionFetchState::restart);
        pendingUpdates.addAll(partitions.keySet());
        forgotten.clear();
        context.iteration().queueFetch();
    }

    /** Passes the pending updates to the session. */
    void endIteration() {
        if (generation == 0 || (pendingUpdates.isEmpty() && forgotten.isEmpty())) {
            return;
        }
        var update = new SessionUpdate();
        long number = ++updates;
        forgotten.forEach(update::forget);
        forgotten.clear();
        for (PartitionKey key : pendingUpdates) {
            @Nullable PartitionFetchState partition = partitions.get(key);
            if (partition != null && hasUpdate(key, partition)) {
                update.list(key, buildPartition(key, partition));
                partition.onUpdateSent(number);
            }
        }
        pendingUpdates.clear();
        long current = generation;
        session.accept(shared -> shared.update(this, current, number, update));
    }

    private boolean hasUpdate(PartitionKey key, PartitionFetchState partition) {
        return !partition.paused()
                && !partition.partition().awaitsTruncation()
                && partition.pendingUpdate() != PartitionFetchState.PendingUpdate.NOTHING
                && (partition.pendingUpdate() != PartitionFetchState.PendingUpdate.START
                        || quota.mayStart(key, partition));
    }

    private FetchRequest.FetchPartition buildPartition(PartitionKey key, PartitionFetchState partition) {
        var replicaLog = partition.partition().log();
        boolean start = partition.pendingUpdate() == PartitionFetchState.PendingUpdate.START;
        var request = FetchRequest.FetchPartition.builder();
        return (partition.partition().isCompacted() ? request.cleanedOffset(replicaLog.cleanedTo()) : request)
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

    // ------------------------------------------------------------------ responses

    @Override
    public void onFetched(long update, List<ReplicaFetchSession.Fetched> fetched) {
        for (ReplicaFetchSession.Fetched one : fetched) {
            @Nullable PartitionFetchState partition = partitions.get(one.key());
            if (partition == null || !partition.accepts(update)) {
                continue;
            }
            try {
                handlePartition(one.key(), partition, one.data());
            } catch (RuntimeException | Error e) {
                // Its stream must not continue after records that were only partly applied. The others' may.
                pause(one.key(), partition, ErrorCode.UNKNOWN_SERVER_ERROR);
                context.loop().execute(() -> {
                    throw e;
                });
            }
        }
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
                    long current = generation;
                    session.accept(shared -> shared.renew(current));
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
        if (partition.asFollower().missedCompaction(data.cleanedByAllOffset())) {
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
            if (!partition.asFollower().appendFromLeader(bytes, data.producerHistoryEndOffset())) {
                pause(key, state, ErrorCode.CORRUPT_MESSAGE);
                return;
            }
        }
        quota.onFetched(key, state, size, partition.log().logEndOffset() >= data.highWatermark());
        partition.asFollower().updateLeaderOffsets(state.leaderEpoch(), data.highWatermark(), data.logStartOffset());
        partition.cleanedByAll(data.cleanedByAllOffset());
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
