package io.odradek.broker.replica;

import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.metadata.ReplicaReportQueue;
import io.odradek.broker.net.peer.BrokerCaller;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.read.RemoteWaiter;
import io.odradek.broker.replica.disk.ByLogDir;
import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.broker.replica.follow.FetcherLoops;
import io.odradek.broker.replica.follow.ReplicaFetcherManager;
import io.odradek.broker.replica.integrity.IntegrityStats;
import io.odradek.broker.replica.partition.AlterPartitionManager;
import io.odradek.broker.replica.partition.EndOfIterationQueue;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.LeadershipListener;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.RecentWriteWindow;
import io.odradek.broker.replica.partition.ReplicaServices;
import io.odradek.broker.replica.partition.ShardBrokerView;
import io.odradek.broker.replica.partition.ShardCompactionCandidates;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.partition.ShardIoScheduler;
import io.odradek.broker.replica.partition.ShardMaintenance;
import io.odradek.broker.replica.partition.TruncationGuard;
import io.odradek.broker.replica.producer.ProducerEvictor;
import io.odradek.broker.replica.producer.TxnMarkerRequest;
import io.odradek.broker.replica.producer.UnknownProducerGuard;
import io.odradek.broker.replica.repair.LogScrubber;
import io.odradek.broker.replica.repair.SegmentRepairer;
import io.odradek.broker.replica.request.DeleteRecordsSink;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.broker.replica.request.ShardAppendRequest;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.schedule.CheckpointScheduler;
import io.odradek.broker.replica.schedule.IdleReplicaSweeper;
import io.odradek.broker.replica.schedule.OpenLogCache;
import io.odradek.broker.replica.schedule.RecoveryBudget;
import io.odradek.broker.replica.schedule.RecoveryMarkScheduler;
import io.odradek.broker.replica.schedule.ReplicaTicker;
import io.odradek.broker.replica.schedule.TailWriter;
import io.odradek.broker.replica.stats.ReplicaStats;
import io.odradek.broker.replica.stats.ShardTraffic;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.LogDirShutdown;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.broker.replica.throttle.ReplicationQuotas;
import io.odradek.broker.validation.SchemaValidation;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Demotions;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entry point to the replicas of one event loop: appends, reads and deletes records, and wires up the components
 * that its replicas share. Confined to that event loop.
 */
public final class ShardReplicas {
    private final ShardContext context;
    private final ShardMaintenance maintenance;
    private final Map<String, LeadershipListener> leadershipListeners = new HashMap<>();
    private final ShardTraffic traffic = new ShardTraffic();
    private final ReplicaFetcherManager fetchers;
    private final SegmentRepairer repairs;
    private final TieredReplicas tiers;
    private final AssignedPartitions partitions;
    private final AppendQueue appends;
    private final ByLogDir<RetentionCheck> retention;
    private final LogDirMoveQueue moves;
    private final LogScrubber scrubber;
    private final int index;
    private final BrokerCalls calls;

    ShardReplicas(
            Shard loop,
            ReplicaContext ground,
            ReplicaSettings settings,
            TopicConfigs configs,
            LogStore store,
            AlterPartitionManager isr,
            ConversionExecutor conversions,
            ReplicationQuotas throttles,
            ReplicaReportQueue reports,
            IntegrityStats stats,
            ProducerEvictor producers,
            ByLogDir<RecoveryBudget> recoveryBudgets,
            ByLogDir<LogDirSpace> spaces,
            BrokerCalls calls,
            IntFunction<ShardReplicas> siblings) {
        this.index = ground.shards().indexOf(loop);
        this.calls = calls;
        PeerTransport peers = ground.peers();
        var disk = new ShardIoScheduler(loop, ground.io(), store.directories(), store.journals());
        this.context = new ShardContext(
                loop,
                new EndOfIterationQueue(loop, disk, this::endIteration),
                disk,
                new ShardBrokerView(loop),
                settings.rules(),
                ground.events(),
                ground.usage());
        boolean writesAtOnce = context.durability() == Durability.PAGE_CACHE;
        this.maintenance = new ShardMaintenance(
                new ReplicaTicker(loop),
                new CheckpointScheduler(loop, ground.shards().count()),
                recoveryBudgets.map((_, budget) -> new RecoveryMarkScheduler(loop, budget)),
                spaces.map((path, space) -> new TailWriter(loop, ground.io().of(path), space, writesAtOnce)),
                new OpenLogCache(loop, settings.openLogsMax()),
                new IdleReplicaSweeper(loop, settings.idle()),
                new ShardCompactionCandidates(loop));
        PartitionShards shards = ground.shards();
        this.fetchers = new ReplicaFetcherManager(
                context,
                new FetcherLoops(index, shards.shards(), key -> shards.indexOf(key.topicId(), key.partition())),
                other -> siblings.apply(other).fetchers,
                settings.fetching(),
                throttles.follower().newShardThrottle(loop),
                peers);
        var integrity = new ReplicaIntegrityMonitor(context, ground.control(), reports, stats, this::assigned);
        this.repairs = new SegmentRepairer(context, settings.fetching().listener(), peers, integrity, stats);
        var shared = new ReplicaServices(
                new UnknownProducerGuard(context::now),
                producers,
                new RecentWriteWindow(settings.recentBytes()),
                throttles.leader().newShardThrottle(loop),
                traffic,
                leadershipListeners,
                isr,
                new AddPartitionsToTxnVerifier(context.brokers(), calls.verificationsFrom(index), configs),
                fetchers::progress,
                new TruncationGuard(context, ground.disk(), stats),
                store.suspendedLogs(),
                integrity,
                repairs::onCorruption);
        this.tiers = new TieredReplicas(context, ground.tier());
        this.partitions = new AssignedPartitions(
                context, maintenance, shared, store, ground.control(), fetchers, repairs, integrity, tiers);
        this.appends = new AppendQueue(loop, ground.io(), partitions, conversions, traffic);
        this.retention = spaces.map((path, _) -> new RetentionCheck(disk, path));
        this.moves = new LogDirMoveQueue(
                context, partitions, store.futures(), throttles.alterLogDirs().newShardThrottle(loop));
        this.scrubber =
                new LogScrubber(context, settings.scrubSettings(), partitions::keys, partitions::access, repairs);
        loop.execute(scrubber::start);
    }

    private @Nullable AssignedPartition assigned(PartitionKey key) {
        return partitions.get(key);
    }

    private void endIteration() {
        fetchers.endIteration();
    }

    /**
     * @param hasLease tests whether this broker holds its controller lease at a given {@link Shard#nanoTime}
     */
    void setLeaseCheck(LongPredicate hasLease) {
        context.brokers().setLeaseCheck(hasLease);
    }

    /** Notifies {@code listener} of later leadership changes of this event loop's partitions of {@code topic}. */
    public void addLeadershipListener(String topic, LeadershipListener listener) {
        leadershipListeners.put(topic, listener);
    }

    void startValidation(SchemaValidation shared) {
        appends.startValidation(shared);
    }

    void addTierInitializer(BiConsumer<HostedPartition, PartitionTier> initializer) {
        tiers.addInitializer(initializer);
    }

    /** The open replicas that have a {@link PartitionTier}, as a new list. */
    public List<HostedPartition> tiered() {
        return tiers.all();
    }

    /** The client for single requests to other brokers from this event loop. */
    public BrokerCaller calls() {
        return calls.from(index);
    }

    // ------------------------------------------------------------------ requests

    /**
     * Appends this event loop's part of a produce request. Each item is completed, or waits for its acknowledgement.
     */
    public void append(ShardAppendRequest batch) {
        appends.append(batch);
    }

    /**
     * Writes a transaction marker, which is completed or waits for replication like an append. It does not overtake
     * waiting batches, which could otherwise become part of their producer's next transaction.
     */
    public void writeMarker(PartitionKey key, TxnMarkerRequest marker, ShardAppendRequest batch, int index) {
        appends.writeMarker(key, marker, batch, index);
    }

    private static PartitionKey keyOf(FetchWatch watch) {
        return new PartitionKey(watch.topicId(), watch.partition());
    }

    /** See {@link ShardIoScheduler#prefetch}. */
    public void prefetch(PageCacheMissException miss, Runnable retry) {
        context.disk().prefetch(miss, retry);
    }

    /** See {@link ShardIoScheduler#prefetchUnlessHung}. */
    public void prefetchUnlessHung(PageCacheMissException miss, Runnable retry) {
        context.disk().prefetchUnlessHung(miss, retry);
    }

    public boolean isOnHungDisk(FetchWatch watch) {
        @Nullable HostedPartition hosted = partitions.hosted(keyOf(watch));
        return hosted != null && context.disk().isHung(hosted.log().directory());
    }

    /**
     * @throws PageCacheMissException on a page-cache miss for a consumer, which retries after the prefetch; a
     *     follower gets a notification instead
     */
    public PartitionReadResult read(FetchWatch.ReadRequest request) throws PageCacheMissException {
        PartitionKey key = keyOf(request.watch());
        @Nullable AssignedPartition assigned = partitions.get(key);
        if (assigned == null || assigned.hosted == null) {
            PartitionAppendResult result = partitions.unavailable(key);
            return PartitionReadResult.failed(result.error(), result.leader(), result.leaderEpoch());
        }
        return assigned.hosted.read(request);
    }

    /** See {@link HostedPartition#readBetween}. */
    public PartitionReadResult readBetween(
            PartitionKey key,
            int leaderEpoch,
            long first,
            long last,
            int bytesMax,
            boolean minOneBatch,
            NonBlockingReader reader,
            RemoteWaiter waiter)
            throws PageCacheMissException {
        @Nullable AssignedPartition assigned = partitions.get(key);
        return assigned == null || assigned.hosted == null
                ? PartitionReadResult.failed(partitions.unavailable(key).error(), -1, -1)
                : assigned.hosted.readBetween(leaderEpoch, first, last, bytesMax, minOneBatch, reader, waiter);
    }

    /** Records a follower's log end offset and fsynced offset, reported between reads. */
    public void followerProgress(FetchWatch watch, int leaderEpoch, long logEnd, long flushed) {
        watch.progress(leaderEpoch, logEnd, flushed);
    }

    /** Records a follower's log start offset, reported between reads. */
    public void followerLogStart(FetchWatch watch, int leaderEpoch, long logStart) {
        @Nullable AssignedPartition assigned = partitions.get(keyOf(watch));
        if (assigned != null && assigned.hosted != null) {
            assigned.hosted.followerLogStart(watch, leaderEpoch, logStart);
        }
    }

    /** Records how far a follower has compacted, reported between reads. */
    public void followerCleanedTo(FetchWatch watch, int leaderEpoch, long offset) {
        @Nullable HostedPartition hosted = partitions.hosted(keyOf(watch));
        if (hosted != null) {
            hosted.followerCleanedTo(watch, leaderEpoch, offset);
        }
    }

    /** Deletes the records below {@code before}, or below the high watermark if it is -1. */
    public void deleteRecords(PartitionKey key, long before, int index, DeleteRecordsSink sink) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        if (assigned == null || assigned.hosted == null) {
            sink.deleted(index, partitions.unavailable(key).error(), -1);
        } else if (context.brokers().image().mirrors().readOnly(key.topicId()) != null) {
            // A deposed leader may have missed the stop.
            boolean current = assigned.hosted.replica().isConfirmedLeader();
            sink.deleted(index, current ? ErrorCode.POLICY_VIOLATION : ErrorCode.NOT_LEADER_OR_FOLLOWER, -1);
        } else {
            assigned.hosted.deleter().deleteRecords(before, index, sink);
        }
    }

    public void unwatch(FetchWatch watch) {
        watch.close();
    }

    /** The replica and its log, for read-only requests; null if it is not online here. */
    public @Nullable PartitionAccess access(PartitionKey key) {
        return partitions.access(key);
    }

    /** The replica, or null if its log is not open here. */
    public @Nullable HostedPartition hosted(PartitionKey key) {
        return partitions.hosted(key);
    }

    /** Whether this broker is the partition's leader in that epoch while its log is not open, as during a log swap. */
    public boolean isOfflineLeader(PartitionKey key, int leaderEpoch) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        return assigned != null
                && assigned.hosted == null
                && assigned.image.leader() == context.rules().brokerId()
                && assigned.image.leaderEpoch() == leaderEpoch;
    }

    /** The replica's effective {@code delivery.delay.ms}; 0 if it is not hosted here. */
    public long deliveryDelayMs(PartitionKey key) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        return assigned == null ? 0 : assigned.settings.deliveryDelayMs();
    }

    /** Every online replica of this event loop. */
    public List<PartitionAccess> all() {
        List<PartitionAccess> all = new ArrayList<>(partitions.all().size());
        for (AssignedPartition assigned : partitions.all()) {
            if (assigned.hosted != null) {
                all.add(assigned.hosted.access());
            }
        }
        return all;
    }

    /** The current statistics of every online replica. */
    public List<ReplicaStats> stats() {
        return hosted().map(HostedPartition::stats).toList();
    }

    boolean hasPendingAcks() {
        return hosted().anyMatch(HostedPartition::hasPendingAcks);
    }

    /** The corrupt batches and damaged logs that are known and not yet repaired. */
    public List<ReplicaDamage> damage() {
        List<ReplicaDamage> all = new ArrayList<>();
        for (SegmentRepairer.CorruptBatch batch : repairs.unrepaired()) {
            all.add(new ReplicaDamage(
                    batch.partition().key(),
                    batch.failure() == null ? ReplicaDamage.State.REPAIRING : ReplicaDamage.State.UNREPAIRED,
                    batch.offset(),
                    batch.location() + (batch.failure() == null ? "" : ": " + batch.failure())));
        }
        all.addAll(partitions.damaged());
        return all;
    }

    /** See {@link ShardIoScheduler#timeFlushes}. */
    public void timeFlushes(LongConsumer nanos) {
        context.disk().timeFlushes(nanos);
    }

    /** This event loop's produce and fetch counters. */
    public ShardTraffic traffic() {
        return traffic;
    }

    /** Reports a corrupt batch that was found while sending a fetch response. */
    public void reportCorruption(FetchWatch watch, long offset) {
        @Nullable PartitionAccess hosted = partitions.access(keyOf(watch));
        if (hosted != null) {
            repairs.onCorruption(hosted, offset);
        }
    }

    /** Reports a read error that occurred while sending a fetch response. */
    public void reportReadFailure(FetchWatch watch, IOException e) {
        @Nullable PartitionAccess hosted = partitions.access(keyOf(watch));
        if (hosted != null) {
            context.disk().failed(hosted, e);
        }
    }

    // ------------------------------------------------------------------ broker-wide events

    /** @param changedHeads the partitions whose remote log changed */
    void apply(
            ClusterImage newImage,
            Collection<PartitionUpdate> updates,
            Collection<PartitionKey> changedHeads,
            boolean brokersChanged) {
        context.brokers().image(newImage);
        partitions.apply(updates, brokersChanged);
        partitions.applyHeads(changedHeads);
    }

    void setDraining(Set<Integer> brokers) {
        if (context.brokers().setDraining(brokers)) {
            partitions.apply(List.of(), true);
        }
    }

    void setDemotions(Demotions demotions) {
        context.brokers().setDemotions(demotions);
        partitions.apply(List.of(), true);
    }

    /** Applies {@code num.replica.fetchers}. */
    void setFetcherCount(int count) {
        fetchers.setFetcherCount(count);
    }

    /** The leaders from which fetches fail or are overdue. */
    public List<Integer> stalledLeaders() {
        return fetchers.stalledLeaders();
    }

    /** Takes every replica in the directory offline. They stay assigned to it. */
    void directoryFailed(LogDirectory directory) {
        partitions.directoryFailed(directory);
    }

    /** Moves a replica to another log directory; naming its current directory cancels a move (KIP-113). */
    ErrorCode moveTo(PartitionKey key, LogDirectory destination) {
        return moves.move(key, destination);
    }

    /** The replicas that are being moved to another log directory. */
    public List<FutureReplica> futureReplicas() {
        return moves.describe();
    }

    /** Enforces retention on every leader, and expires idle producer ids on every replica. */
    void enforceRetention() {
        retention.all().forEach(check -> check.start(partitions.all()));
        expireProducers();
    }

    void expireProducers() {
        hosted().forEach(HostedPartition::expireProducers);
    }

    List<ProducerEvictor.Producers> producers() {
        return hosted().map(HostedPartition::producers).toList();
    }

    private Stream<HostedPartition> hosted() {
        return partitions.all().stream().map(assigned -> assigned.hosted).filter(Objects::nonNull);
    }

    ShardCompactionCandidates compaction() {
        return maintenance.compaction();
    }

    /**
     * Takes the checkpoints of the logs that changed since the last call.
     *
     * @param recovery whether to advance the recovery points too
     */
    List<LogCheckpoint> takeCheckpoints(boolean recovery) {
        return maintenance.checkpoints().take(recovery);
    }

    /** Shuts down, and returns the open logs, which the caller must close. */
    List<LogDirShutdown.HostedLog> close() {
        scrubber.close();
        calls.close(index);
        fetchers.close();
        List<LogDirShutdown.HostedLog> open = new ArrayList<>();
        for (HostedPartition partition : partitions.close()) {
            var released = new CompletableFuture<Void>();
            partition.close(() -> released.complete(null));
            open.add(new LogDirShutdown.HostedLog(partition.log(), released, partition::checkpointState));
        }
        return open;
    }
}
