package io.odradek.broker.replica;

import io.odradek.broker.replica.follow.ReplicaFetcherManager;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ReplicaServices;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.broker.replica.partition.ShardIoScheduler;
import io.odradek.broker.replica.partition.ShardMaintenance;
import io.odradek.broker.replica.repair.ClosedLogRepairer;
import io.odradek.broker.replica.repair.SegmentRepairer;
import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.store.LogOpenResult;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.partition.CorruptLogException;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions of one event loop that are assigned to this broker. Opens the log of a newly assigned partition, and
 * closes one that is removed or whose log directory fails. Confined to its event loop; calls to the {@link LogStore}
 * are posted to the control event loop.
 */
final class AssignedPartitions implements SuspendableReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(AssignedPartitions.class);

    private final ShardContext context;
    private final ShardMaintenance maintenance;
    private final ReplicaServices shared;
    private final LogStore store;
    private final Shard control;
    private final ReplicaFetcherManager fetchers;
    private final SegmentRepairer repairs;
    private final ReplicaIntegrityMonitor integrity;
    private final TieredReplicas tiers;
    private final ReplicaRestarter restarts;
    private final OutdatedLogGuard outdatedLogs;
    private final LeaderRewinder rewinds;
    private final ClosedLogRepairer closedLogs;
    private final InterruptedLogReopener interruptedLogs;
    private final Map<PartitionKey, AssignedPartition> partitions = new HashMap<>();
    private final Set<LogDirectory> failedDirectories = new HashSet<>();
    private boolean closed;

    AssignedPartitions(
            ShardContext context,
            ShardMaintenance maintenance,
            ReplicaServices shared,
            LogStore store,
            Shard control,
            ReplicaFetcherManager fetchers,
            SegmentRepairer repairs,
            ReplicaIntegrityMonitor integrity,
            TieredReplicas tiers) {
        this.tiers = tiers;
        this.integrity = integrity;
        this.context = context;
        this.maintenance = maintenance;
        this.shared = shared;
        this.store = store;
        this.control = control;
        this.fetchers = fetchers;
        this.repairs = repairs;
        var restartQueue = new RestartQueue(context, this, store.suspendedLogs(), fetchers);
        this.restarts = new ReplicaRestarter(context, this, restartQueue);
        this.rewinds = new LeaderRewinder(context, this, store.suspendedLogs());
        this.outdatedLogs = new OutdatedLogGuard(context, integrity, restartQueue);
        this.closedLogs = new ClosedLogRepairer(context, store.disk(), tiers.services(), integrity.stats());
        this.interruptedLogs = new InterruptedLogReopener(context, this, integrity, store, control);
        tiers.addInitializer(restarts::attach);
        tiers.addInitializer(DamagedPrefixDeleter::attach);
        tiers.addInitializer(new TierRemovals(context, this, store)::attach);
    }

    @Override
    public @Nullable AssignedPartition get(PartitionKey key) {
        return partitions.get(key);
    }

    /** The replica, or null if its log is not open. */
    @Nullable
    HostedPartition hosted(PartitionKey key) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        return assigned == null ? null : assigned.hosted;
    }

    /** Like {@link #hosted}, for callers that need only the replica state and its log. */
    @Nullable
    PartitionAccess access(PartitionKey key) {
        @Nullable HostedPartition hosted = hosted(key);
        return hosted == null ? null : hosted.access();
    }

    /** The error for a request to a partition whose log is not open, with its current leader. */
    PartitionAppendResult unavailable(PartitionKey key) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        ErrorCode error =
                assigned != null && assigned.failed ? ErrorCode.KAFKA_STORAGE_ERROR : ErrorCode.NOT_LEADER_OR_FOLLOWER;
        return context.brokers()
                .image()
                .partition(key.topicId(), key.partition())
                .map(found -> PartitionAppendResult.failed(error, null, found.leader(), found.leaderEpoch()))
                .orElseGet(() -> PartitionAppendResult.failed(error, null, -1, -1));
    }

    Collection<PartitionKey> keys() {
        return partitions.keySet();
    }

    /** The replicas whose logs may lack acknowledged records. */
    List<ReplicaDamage> damaged() {
        List<ReplicaDamage> damaged = new ArrayList<>();
        partitions.forEach(
                (key, assigned) -> ReplicaIntegrityMonitor.damage(key, assigned).ifPresent(damaged::add));
        return damaged;
    }

    Collection<AssignedPartition> all() {
        return partitions.values();
    }

    // ------------------------------------------------------------------ metadata

    void apply(Collection<PartitionUpdate> updates, boolean brokersChanged) {
        if (closed) {
            return;
        }
        for (PartitionUpdate update : updates) {
            apply(update);
        }
        if (brokersChanged) {
            fetchers.brokersChanged();
            for (AssignedPartition assigned : partitions.values()) {
                if (assigned.hosted != null && assigned.hosted.replica().isLeader()) {
                    assigned.hosted.tick();
                }
            }
        }
    }

    /** Applies changed heads. Call after the other updates of the same image. */
    void applyHeads(Collection<PartitionKey> keys) {
        for (PartitionKey key : keys) {
            @Nullable AssignedPartition assigned = partitions.get(key);
            @Nullable HostedPartition hosted = assigned == null ? null : assigned.hosted;
            if (assigned != null && hosted != null) {
                tiers.update(hosted, assigned.settings.tier());
                tiers.publish(hosted);
            }
        }
    }

    private void apply(PartitionUpdate update) {
        @Nullable AssignedPartition assigned = partitions.get(update.key());
        PartitionImage image = update.image();
        TopicSettings topicSettings = update.settings();
        LogStore.@Nullable Removal removal = update.removal();
        if (removal != null) {
            if (assigned != null) {
                remove(update.key(), assigned, removal);
            } else {
                control.execute(() -> store.release(removal));
            }
            return;
        }
        if (image == null || topicSettings == null) {
            throw new IllegalArgumentException("The update has neither an assignment nor a removal: " + update);
        }
        if (assigned == null) {
            AssignedPartition added = new AssignedPartition(update.topic(), image, topicSettings, update.isNew());
            partitions.put(update.key(), added);
            open(update.key(), added);
            return;
        }
        assigned.image = image;
        if (assigned.hosted != null) {
            tiers.update(assigned.hosted, topicSettings.tier());
        }
        if (!assigned.settings.equals(topicSettings)) {
            assigned.settings = topicSettings;
            if (assigned.hosted != null) {
                configure(assigned.hosted, topicSettings);
            }
        }
        if (assigned.hosted != null) {
            HostedPartition hosted = assigned.hosted;
            applyAssignment(assigned, hosted);
            fetchers.throttleChanged(hosted);
            tiers.publish(hosted);
        }
        rebuildOrReport(update.key(), assigned);
    }

    private static void configure(HostedPartition hosted, TopicSettings settings) {
        hosted.log().reconfigure(settings.log());
        hosted.setCompaction(settings.compaction());
        hosted.setThrottled(settings.leaderThrottled(), settings.followerThrottled());
        hosted.setDeliveryDelay(settings.deliveryDelayMs());
        hosted.setFlushIntervals(settings.flushMessages(), settings.flushMs());
    }

    /** Replaces a corrupt log as soon as that is safe, and keeps the controller informed until then. */
    private void rebuildOrReport(PartitionKey key, AssignedPartition assigned) {
        if (!closed && integrity.mayRebuild(assigned)) {
            integrity.onRebuild(key, assigned);
            assigned.isNew = false;
            @Nullable HostedPartition hosted = assigned.hosted;
            if (hosted == null) {
                open(key, assigned, store::quarantineAndOpen);
            } else {
                close(hosted, suspend(hosted, store::quarantineAndOpen));
            }
        }
        integrity.report(key, assigned);
    }

    private void applyAssignment(AssignedPartition assigned, HostedPartition hosted) {
        outdatedLogs.inspect(assigned, hosted);
        boolean usable = integrity.onAssignment(assigned, hosted) && outdatedLogs.admit(assigned, hosted);
        boolean fetches = restarts.admit(assigned, hosted, usable) && usable;
        rewinds.admit(assigned, hosted);
        hosted.apply(assigned.image, assigned.settings.isrRequirement());
        if (fetches) {
            fetchers.assign(hosted);
        } else {
            fetchers.remove(hosted);
        }
    }

    private void open(PartitionKey key, AssignedPartition assigned) {
        open(key, assigned, store::open);
    }

    private void open(PartitionKey key, AssignedPartition assigned, LogStore.LogOpener opener) {
        TopicSettings topicSettings = assigned.settings;
        LogStore.OpenRequest openRequest = new LogStore.OpenRequest(
                assigned.image.directory(context.rules().brokerId()), assigned.isNew, assigned.image.firstOffset());
        assigned.openRequest = openRequest;
        assigned.corrupt = false;
        assigned.failed = false;
        control.execute(() -> opener.open(
                key,
                assigned.topic,
                topicSettings.log(),
                openRequest,
                result -> context.loop().execute(() -> onLogOpened(key, assigned, result))));
    }

    private void onLogOpened(PartitionKey key, AssignedPartition assigned, LogOpenResult result) {
        switch (result) {
            case LogOpenResult.Failed(LogException cause, long watermark) -> {
                assigned.failed = true;
                if (deleteIfRemoved(assigned)) {
                    return;
                }
                if (cause.isTransient()) {
                    retryOpen(key, assigned, cause);
                    return;
                }
                LOG.error(
                        "Partition {}-{} stays offline on this broker: {}",
                        assigned.topic,
                        key.partition(),
                        cause.getMessage());
                assigned.corrupt = cause.category() == LogException.Category.CORRUPT;
                integrity.onOpenFailed(assigned, watermark);
                rebuildOrReport(key, assigned);
                if (cause instanceof CorruptLogException corrupt && assigned.corrupt) {
                    repairFromBucket(key, assigned, corrupt);
                }
            }
            case LogOpenResult.Offline() -> {
                assigned.failed = true;
                if (deleteIfRemoved(assigned)) {
                    return;
                }
                LOG.warn(
                        "Partition {}-{} is offline on this broker until its log directory is restored.",
                        assigned.topic,
                        key.partition());
            }
            case LogOpenResult.Ready(PartitionLog opened, long watermark)
            when integrity.needsRecordsFrom(assigned, opened.logEndOffset()) -> {
                var cause = new LogException(
                        LogException.Category.CORRUPT, opened + " has lost records in its recovery", null);
                context.disk()
                        .closeUnflushed(
                                opened, () -> onLogOpened(key, assigned, new LogOpenResult.Failed(cause, watermark)));
            }
            case LogOpenResult.Ready(PartitionLog opened, long watermark) ->
                resume(key, assigned, opened, integrity.onOpened(key, assigned, opened, watermark));
        }
    }

    @Override
    public void resume(PartitionKey key, AssignedPartition assigned, PartitionLog opened, long highWatermark) {
        HostedPartition hosted =
                new HostedPartition(context, maintenance, shared, key, assigned.topic, opened, highWatermark);
        if (assigned.removal != null || closed) {
            closeAndMaybeDelete(hosted, assigned.removal);
            return;
        }
        if (isFailed(hosted)) {
            assigned.failed = true;
            closeAndMaybeDelete(hosted, null);
            return;
        }
        assigned.hosted = hosted;
        hosted.start(cause -> interruptedLogs.onInterrupted(hosted, cause));
        tiers.update(hosted, assigned.settings.tier());
        configure(hosted, assigned.settings);
        applyAssignment(assigned, hosted);
        maintenance.checkpoints().queue(hosted);
        tiers.publish(hosted);
        rebuildOrReport(key, assigned);
    }

    /** Until then the log waits to be copied again, which needs another replica as the leader. */
    private void repairFromBucket(PartitionKey key, AssignedPartition assigned, CorruptLogException cause) {
        LogStore.@Nullable OpenRequest failed = assigned.openRequest;
        closedLogs.repair(
                key,
                cause.file(),
                () -> !closed && assigned.removal == null && assigned.openRequest == failed,
                () -> open(key, assigned));
    }

    private void retryOpen(PartitionKey key, AssignedPartition assigned, LogException cause) {
        LOG.warn("Failed to open partition {}-{}; retrying: {}", assigned.topic, key.partition(), cause.getMessage());
        Shard.Timer _ = context.loop()
                .schedule(
                        () -> {
                            if (assigned.removal == null && !closed) {
                                open(key, assigned);
                            }
                        },
                        ShardIoScheduler.RETRY_NANOS);
    }

    /** Deletes the log if the partition was removed meanwhile, and returns whether it was. */
    private boolean deleteIfRemoved(AssignedPartition assigned) {
        LogStore.@Nullable Removal removal = assigned.removal;
        if (removal != null) {
            control.execute(() -> store.delete(removal));
        }
        return removal != null;
    }

    private void remove(PartitionKey key, AssignedPartition assigned, LogStore.Removal removal) {
        partitions.remove(key);
        repairs.forget(key);
        assigned.removal = removal;
        integrity.report(key, assigned);
        if (assigned.hosted != null) {
            unregister(assigned.hosted);
            closeAndMaybeDelete(assigned.hosted, removal);
        } else if (assigned.failed) {
            control.execute(() -> store.delete(removal));
        } else {
            LogStore.OpenRequest openRequest = Objects.requireNonNull(assigned.openRequest);
            control.execute(() -> store.abandon(removal, openRequest));
        }
    }

    private void unregister(HostedPartition hosted) {
        fetchers.remove(hosted);
        hosted.leaveMaintenance();
    }

    /** Takes every replica in the directory offline. They stay assigned to it. */
    void directoryFailed(LogDirectory directory) {
        failedDirectories.add(directory);
        partitions.forEach((key, assigned) -> {
            @Nullable HostedPartition hosted = assigned.hosted;
            if (hosted != null && isFailed(hosted)) {
                repairs.forget(key);
                assigned.failed = true;
                assigned.hosted = null;
                unregister(hosted);
                closeAndMaybeDelete(hosted, null);
                integrity.report(key, assigned);
            }
        });
    }

    private boolean isFailed(HostedPartition hosted) {
        return failedDirectories.stream().anyMatch(directory -> directory.holds(hosted.log()));
    }

    /**
     * @param removal null to keep the log on disk
     */
    private void closeAndMaybeDelete(HostedPartition hosted, LogStore.@Nullable Removal removal) {
        if (removal != null && removal.retainsLog() && !isFailed(hosted)) {
            hosted.close(() -> {
                long watermark = hosted.replica().highWatermark();
                control.execute(() -> store.retain(removal, hosted.log(), watermark));
            });
            return;
        }
        close(hosted, () -> {
            if (removal != null) {
                control.execute(() -> store.delete(removal));
            }
        });
    }

    private void close(HostedPartition hosted, Runnable callback) {
        hosted.close(() -> context.disk().closeUnflushed(hosted.log(), callback));
    }

    // ------------------------------------------------------------------ suspension

    @Override
    public boolean canSuspend(HostedPartition partition) {
        @Nullable AssignedPartition assigned = partitions.get(partition.key());
        return assigned != null
                && partition.log().integrity().condition() == LogCondition.COMPLETE
                && assigned.knowsIsrOf(partition);
    }

    @Override
    public Runnable suspend(HostedPartition hosted) {
        return suspend(hosted, store::open);
    }

    private Runnable suspend(HostedPartition hosted, LogStore.LogOpener opener) {
        PartitionKey key = hosted.key();
        AssignedPartition assigned = Objects.requireNonNull(partitions.get(key));
        assigned.hosted = null;
        repairs.forget(key);
        unregister(hosted);
        return () -> {
            if (!deleteIfRemoved(assigned) && !closed) {
                open(key, assigned, opener);
            }
        };
    }

    /** Shuts down and returns the open replicas, which the caller must close. */
    List<HostedPartition> close() {
        closed = true;
        List<HostedPartition> open = new ArrayList<>();
        for (AssignedPartition assigned : partitions.values()) {
            if (assigned.hosted != null) {
                open.add(assigned.hosted);
            }
        }
        partitions.clear();
        return open;
    }
}
