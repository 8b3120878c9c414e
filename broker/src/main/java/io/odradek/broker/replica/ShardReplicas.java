package io.odradek.broker.replica;

import io.odradek.broker.convert.Conversions;
import io.odradek.broker.metadata.ReplicaReportQueue;
import io.odradek.broker.net.PeerCalls;
import io.odradek.broker.net.PeerTransport;
import io.odradek.broker.replica.follow.Fetchers;
import io.odradek.broker.replica.partition.AppendAnswer;
import io.odradek.broker.replica.partition.AppendBatch;
import io.odradek.broker.replica.partition.DeletionSink;
import io.odradek.broker.replica.partition.DueCheckpoints;
import io.odradek.broker.replica.partition.EndMarker;
import io.odradek.broker.replica.partition.FetchWatch;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.IntegrityStats;
import io.odradek.broker.replica.partition.IsrRequests;
import io.odradek.broker.replica.partition.KnownBrokers;
import io.odradek.broker.replica.partition.LeadershipListener;
import io.odradek.broker.replica.partition.Newcomers;
import io.odradek.broker.replica.partition.OpenLogs;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.PartitionRead;
import io.odradek.broker.replica.partition.RecentWrites;
import io.odradek.broker.replica.partition.ReplicaFigures;
import io.odradek.broker.replica.partition.ShardCleaning;
import io.odradek.broker.replica.partition.ShardDisk;
import io.odradek.broker.replica.partition.ShardTools;
import io.odradek.broker.replica.partition.ShardTraffic;
import io.odradek.broker.replica.partition.ShardTurn;
import io.odradek.broker.replica.partition.Ticks;
import io.odradek.broker.replica.partition.TruncationGuard;
import io.odradek.broker.replica.partition.Upkeep;
import io.odradek.broker.replica.repair.Repairs;
import io.odradek.broker.replica.repair.Scrubber;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.broker.replica.throttle.Throttles;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.Repacking;
import io.odradek.log.io.ColdRead;
import io.odradek.log.io.Impatience;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of one shard, as everybody else sees them, and what they have in common. Everything
 * here is called on the shard and confined to it.
 */
public final class ShardReplicas {
    private final ShardTools shard;
    private final Upkeep upkeep;
    private final Map<String, LeadershipListener> leaderships = new HashMap<>();
    private final ShardTraffic traffic = new ShardTraffic();
    private final Repackers repackers;
    private final Fetchers fetchers;
    private final Repairs repairs;
    private final AssignedPartitions partitions;
    private final DirectoryMoves moves;
    private final Scrubber scrubber;
    private final PeerCalls questions;
    private final PeerCalls calls;

    ShardReplicas(
            Shard loop,
            ReplicaGround ground,
            ReplicaSettings settings,
            TopicConfigs configs,
            LogStore store,
            IsrRequests isr,
            Conversions conversions,
            Throttles throttles,
            ReplicaReportQueue reports,
            IntegrityStats stats) {
        PeerTransport peers = ground.peers();
        var disk = new ShardDisk(loop, ground.io(), store.deletions(), store.directories(), store.journals());
        this.shard = new ShardTools(
                loop, new ShardTurn(loop, disk, this::endTurn), disk, new KnownBrokers(loop), settings.rules());
        this.upkeep = new Upkeep(
                new Ticks(loop),
                new DueCheckpoints(loop),
                new OpenLogs(settings.openLogsMax()),
                new ShardCleaning(loop));
        this.repackers = new Repackers(loop, conversions);
        // Answers on a connection come in order: those that wait for replicas must not hold up the others.
        IntFunction<Optional<PeerCalls.Address>> addresses =
                broker -> address(broker, settings.fetching().listener());
        this.questions = new PeerCalls(loop, peers, addresses);
        this.calls = new PeerCalls(loop, peers, addresses);
        this.fetchers =
                new Fetchers(shard, settings.fetching(), throttles.following().part(loop), peers);
        var integrity = new ReplicaIntegrity(shard, ground.control(), reports, stats, this::assigned);
        this.repairs = new Repairs(shard, settings.fetching().listener(), peers, integrity, stats);
        var shared = new HostedPartition.Shared(
                new Newcomers(),
                settings.producerBudget(),
                new RecentWrites(settings.recentBytes()),
                throttles.leading().part(loop),
                traffic,
                leaderships,
                isr,
                new CoordinatorQuestions(shard.brokers(), questions, configs),
                fetchers::progress,
                new TruncationGuard(shard, ground.disk(), stats),
                integrity,
                repairs::damaged);
        this.partitions =
                new AssignedPartitions(shard, upkeep, shared, store, ground.control(), fetchers, repairs, integrity);
        this.moves = new DirectoryMoves(
                shard, partitions, store.futures(), throttles.moving().part(loop));
        this.scrubber = new Scrubber(shard, settings.scrubbing(), partitions::keys, partitions::access, repairs);
        loop.execute(scrubber::start);
    }

    private Optional<PeerCalls.Address> address(int broker, String listener) {
        return Optional.ofNullable(shard.brokers().image().brokers().get(broker))
                .flatMap(image -> image.endpoint(listener))
                .map(at -> new PeerCalls.Address(at.host(), at.port()));
    }

    private @Nullable AssignedPartition assigned(PartitionKey key) {
        return partitions.get(key);
    }

    private void endTurn() {
        fetchers.endTurn();
    }

    /**
     * @param countedOn whether the controllers surely count on this broker at a time, as {@link
     *     Shard#nanoTime} tells it
     */
    void countedOn(LongPredicate countedOn) {
        shard.brokers().countedOn(countedOn);
    }

    /** Tells {@code listener} what becomes of this shard's part of {@code topic} from now on. */
    public void tellLeaderships(String topic, LeadershipListener listener) {
        leaderships.put(topic, listener);
    }

    /** Single requests to other brokers, from this shard. */
    public PeerCalls calls() {
        return calls;
    }

    // ------------------------------------------------------------------ requests

    /** Appends each item of a produce request's part, and answers or parks it. */
    public void append(AppendBatch batch) {
        int taken = 0;
        for (AppendBatch.Item item : batch.items()) {
            @Nullable AssignedPartition assigned = partitions.get(item.key());
            if (assigned != null && repackers.takes(item.key(), item.records(), assigned.settings)) {
                repackers.repack(
                        item.key(), item.records(), assigned.settings, outcome -> appendRepacked(batch, item, outcome));
            } else {
                taken += append(batch, item, assigned) ? 1 : 0;
            }
        }
        batch.taken(taken);
        batch.startTimer(shard.loop());
    }

    /** Returns whether the records are not needed any more. */
    private boolean append(AppendBatch batch, AppendBatch.Item item, @Nullable AssignedPartition assigned) {
        if (assigned == null || assigned.hosted == null) {
            batch.answer(item.index(), refusal(item.key(), assigned));
            return true;
        }
        return assigned.hosted.append(batch, item);
    }

    /** Writes a transaction's marker, and answers or parks it. */
    public void mark(PartitionKey key, EndMarker marker, AppendBatch batch, int index) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        if (assigned == null || assigned.hosted == null) {
            batch.answer(index, refusal(key, assigned));
        } else {
            assigned.hosted.mark(marker, batch, index);
        }
    }

    private void appendRepacked(AppendBatch batch, AppendBatch.Item item, Repacking.@Nullable Outcome outcome) {
        boolean taken = true;
        switch (outcome) {
            case null -> batch.answer(item.index(), AppendAnswer.refused(ErrorCode.UNKNOWN_SERVER_ERROR, null, -1, -1));
            case Repacking.Outcome.Packed(ByteBuffer batches) ->
                taken = append(batch, item.with(batches), partitions.get(item.key()));
            case Repacking.Outcome.Refused(BatchProblem problem) ->
                batch.answer(item.index(), AppendAnswer.rejected(problem));
        }
        if (taken) {
            batch.taken(1);
        }
        batch.startTimer(shard.loop());
    }

    private AppendAnswer refusal(PartitionKey key, @Nullable AssignedPartition assigned) {
        @Nullable
        PartitionImage at = shard.brokers()
                .image()
                .partition(key.topicId(), key.partition())
                .orElse(null);
        return AppendAnswer.refused(
                unavailable(assigned), null, at == null ? -1 : at.leader(), at == null ? -1 : at.leaderEpoch());
    }

    private static ErrorCode unavailable(@Nullable AssignedPartition assigned) {
        return assigned != null && assigned.failed ? ErrorCode.KAFKA_STORAGE_ERROR : ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }

    private static PartitionKey keyOf(FetchWatch watch) {
        return new PartitionKey(watch.topicId(), watch.partition());
    }

    /** See {@link ShardDisk#bring}. */
    public void bring(ColdRead cold, Runnable again) {
        shard.disk().bring(cold, again);
    }

    /** @throws ColdRead for a consumer, which asks again once that is brought; a follower is told by news */
    public PartitionRead read(FetchWatch.Order order) throws ColdRead {
        PartitionKey key = keyOf(order.watch());
        @Nullable AssignedPartition assigned = partitions.get(key);
        if (assigned == null || assigned.hosted == null) {
            AppendAnswer why = refusal(key, assigned);
            return PartitionRead.failed(why.error(), why.leader(), why.leaderEpoch());
        }
        return assigned.hosted.read(order);
    }

    /** See {@link HostedPartition#readBetween}. */
    public PartitionRead readBetween(
            PartitionKey key, int leaderEpoch, long first, long last, int bytesMax, boolean anyway, Impatience reader)
            throws ColdRead {
        @Nullable AssignedPartition assigned = partitions.get(key);
        return assigned == null || assigned.hosted == null
                ? PartitionRead.failed(unavailable(assigned), -1, -1)
                : assigned.hosted.readBetween(leaderEpoch, first, last, bytesMax, anyway, reader);
    }

    /** A follower's progress, told between orders. */
    public void progress(FetchWatch watch, int leaderEpoch, long logEnd, long flushed) {
        watch.progress(leaderEpoch, logEnd, flushed);
    }

    /** Where a follower's log starts, told between orders. */
    public void followerLogStart(FetchWatch watch, int leaderEpoch, long logStart) {
        @Nullable AssignedPartition assigned = partitions.get(keyOf(watch));
        if (assigned != null && assigned.hosted != null) {
            assigned.hosted.followerLogStart(watch, leaderEpoch, logStart);
        }
    }

    /** How far a follower has compacted, told between orders. */
    public void followerCleanedTo(FetchWatch watch, int leaderEpoch, long offset) {
        @Nullable HostedPartition hosted = partitions.hosted(keyOf(watch));
        if (hosted != null) {
            hosted.followerCleanedTo(watch, leaderEpoch, offset);
        }
    }

    /** Deletes the records below {@code before}, or below the high watermark if it is -1. */
    public void deleteRecords(PartitionKey key, long before, int index, DeletionSink sink) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        if (assigned == null || assigned.hosted == null) {
            sink.deleted(index, unavailable(assigned), -1);
        } else {
            assigned.hosted.deleteRecords(before, index, sink);
        }
    }

    public void unwatch(FetchWatch watch) {
        watch.end();
    }

    /** The replica and its log, for requests that only look; null when it is not here. */
    public @Nullable PartitionAccess access(PartitionKey key) {
        return partitions.access(key);
    }

    /** The {@code delivery.delay.ms} that reads of the replica go by; 0 when it is not here. */
    public long deliveryDelayMs(PartitionKey key) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        return assigned == null ? 0 : assigned.settings.deliveryDelayMs();
    }

    /** Every replica that is here. */
    public List<PartitionAccess> all() {
        List<PartitionAccess> all = new ArrayList<>(partitions.all().size());
        for (AssignedPartition assigned : partitions.all()) {
            if (assigned.hosted != null) {
                all.add(assigned.hosted.access());
            }
        }
        return all;
    }

    /** How every replica that is here is now. */
    public List<ReplicaFigures> figures() {
        return partitions.all().stream()
                .map(assigned -> assigned.hosted)
                .filter(Objects::nonNull)
                .map(HostedPartition::figures)
                .toList();
    }

    /** See {@link ShardDisk#timeFlushes}. */
    public void timeFlushes(LongConsumer nanos) {
        shard.disk().timeFlushes(nanos);
    }

    /** What was written and read here. */
    public ShardTraffic traffic() {
        return traffic;
    }

    /** What a session was to be sent of a partition is not what was written. */
    public void damaged(FetchWatch watch, long offset) {
        @Nullable PartitionAccess hosted = partitions.access(keyOf(watch));
        if (hosted != null) {
            repairs.damaged(hosted, offset);
        }
    }

    /** What a session was to be sent of a partition cannot be read. */
    public void unreadable(FetchWatch watch, IOException e) {
        @Nullable PartitionAccess hosted = partitions.access(keyOf(watch));
        if (hosted != null) {
            shard.disk().failed(hosted, e);
        }
    }

    // ------------------------------------------------------------------ the broker's affairs

    void apply(ClusterImage newer, Collection<PartitionUpdate> updates, boolean brokersChanged) {
        shard.brokers().image(newer);
        partitions.apply(updates, brokersChanged);
    }

    void demoted(Set<Integer> brokers) {
        shard.brokers().demoted(brokers);
        partitions.apply(List.of(), true);
    }

    /** The leaders from which fetches fail or are overdue. */
    public List<Integer> stalledLeaders() {
        return fetchers.stalledLeaders();
    }

    /** Every replica in it goes out of service; where they are known to be, they stay. */
    void directoryFailed(LogDirectory directory) {
        partitions.directoryFailed(directory);
    }

    /** Moves a replica to another directory, or has it stay in its own (KIP-113). */
    ErrorCode moveTo(PartitionKey key, LogDirectory to) {
        return moves.move(key, to);
    }

    /** The replicas that are on their way. */
    public List<FutureReplica> futures() {
        return moves.describe();
    }

    /**
     * Every leader drops what its topic's retention does not keep, and every replica forgets
     * producers that were silent for too long.
     */
    void retainAll() {
        for (AssignedPartition assigned : partitions.all()) {
            if (assigned.hosted != null) {
                assigned.hosted.retain(() -> assigned.settings.retention());
                assigned.hosted.expireProducers();
            }
        }
    }

    void expireProducers() {
        for (AssignedPartition assigned : partitions.all()) {
            if (assigned.hosted != null) {
                assigned.hosted.expireProducers();
            }
        }
    }

    ShardCleaning compaction() {
        return upkeep.compaction();
    }

    /**
     * What is to be written down of logs that changed since the last call.
     *
     * @param recovery whether to move the recovery points on, too
     */
    List<LogCheckpoint> takeCheckpoints(boolean recovery) {
        return upkeep.checkpoints().take(recovery);
    }

    /** Stops; gives out the replicas, which nobody uses here any more. */
    void close(Consumer<List<HostedPartition>> then) {
        scrubber.close();
        questions.close();
        calls.close();
        fetchers.close();
        List<HostedPartition> open = partitions.close();
        int[] left = {open.size()};
        if (open.isEmpty()) {
            then.accept(open);
            return;
        }
        for (HostedPartition partition : open) {
            partition.close(() -> {
                if (--left[0] == 0) {
                    then.accept(open);
                }
            });
        }
    }
}
