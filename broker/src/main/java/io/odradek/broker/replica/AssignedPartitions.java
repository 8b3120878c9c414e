package io.odradek.broker.replica;

import io.odradek.broker.replica.follow.Fetchers;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.partition.ShardDisk;
import io.odradek.broker.replica.partition.ShardTools;
import io.odradek.broker.replica.partition.Upkeep;
import io.odradek.broker.replica.repair.Repairs;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.store.LogDirectory;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.broker.replica.store.OpenedLog;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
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
 * The partitions of a shard that the metadata gives to this broker: has the log opened of one that
 * comes, and lets go of one that leaves or whose disk fails. Confined to the shard; the store is
 * asked on the control shard.
 */
final class AssignedPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(AssignedPartitions.class);

    private final ShardTools shard;
    private final Upkeep upkeep;
    private final HostedPartition.Shared shared;
    private final LogStore store;
    private final Shard control;
    private final Fetchers fetchers;
    private final Repairs repairs;
    private final ReplicaIntegrity integrity;
    private final Map<PartitionKey, AssignedPartition> partitions = new HashMap<>();
    private final Set<LogDirectory> failedDirectories = new HashSet<>();
    private boolean closed;

    AssignedPartitions(
            ShardTools shard,
            Upkeep upkeep,
            HostedPartition.Shared shared,
            LogStore store,
            Shard control,
            Fetchers fetchers,
            Repairs repairs,
            ReplicaIntegrity integrity) {
        this.integrity = integrity;
        this.shard = shard;
        this.upkeep = upkeep;
        this.shared = shared;
        this.store = store;
        this.control = control;
        this.fetchers = fetchers;
        this.repairs = repairs;
    }

    @Nullable
    AssignedPartition get(PartitionKey key) {
        return partitions.get(key);
    }

    /** The replica, if it is here. */
    @Nullable
    HostedPartition hosted(PartitionKey key) {
        @Nullable AssignedPartition assigned = partitions.get(key);
        return assigned == null ? null : assigned.hosted;
    }

    /** The same, for who needs no more than the replica and its log. */
    @Nullable
    PartitionAccess access(PartitionKey key) {
        @Nullable HostedPartition hosted = hosted(key);
        return hosted == null ? null : hosted.access();
    }

    Collection<PartitionKey> keys() {
        return partitions.keySet();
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

    private void apply(PartitionUpdate update) {
        @Nullable AssignedPartition assigned = partitions.get(update.key());
        PartitionImage at = update.image();
        TopicSettings topicSettings = update.settings();
        LogStore.@Nullable Leaving leaving = update.leaving();
        if (leaving != null) {
            if (assigned != null) {
                leave(update.key(), assigned, leaving);
            } else {
                control.execute(() -> store.release(leaving));
            }
            return;
        }
        if (at == null || topicSettings == null) {
            throw new IllegalArgumentException("neither here nor leaving: " + update);
        }
        if (assigned == null) {
            AssignedPartition added = new AssignedPartition(update.topic(), at, topicSettings, update.fresh());
            partitions.put(update.key(), added);
            open(update.key(), added);
            return;
        }
        assigned.image = at;
        if (!assigned.settings.equals(topicSettings)) {
            assigned.settings = topicSettings;
            if (assigned.hosted != null) {
                assigned.hosted.log().reconfigure(topicSettings.log());
                upkeep.compaction().configured(assigned.hosted.compaction(), topicSettings.compaction());
                assigned.hosted.throttle(topicSettings.leaderThrottled(), topicSettings.followerThrottled());
                assigned.hosted.delay(topicSettings.deliveryDelayMs());
                assigned.hosted.flushEvery(topicSettings.flushMessages(), topicSettings.flushMs());
            }
        }
        if (assigned.hosted != null) {
            assume(assigned, assigned.hosted);
            fetchers.throttleChanged(assigned.hosted);
        }
        review(update.key(), assigned);
    }

    /** Replaces a corrupt log as soon as that is safe, and keeps the controller informed until then. */
    private void review(PartitionKey key, AssignedPartition assigned) {
        if (!closed && integrity.mayRebuild(assigned)) {
            integrity.rebuilding(key, assigned);
            assigned.damaged = false;
            assigned.failed = false;
            assigned.fresh = false;
            @Nullable HostedPartition hosted = assigned.hosted;
            if (hosted == null) {
                open(key, assigned, store::openAnew);
            } else {
                close(hosted, suspend(hosted, store::openAnew));
            }
        }
        integrity.report(key, assigned);
    }

    private void assume(AssignedPartition assigned, HostedPartition hosted) {
        boolean fetches = integrity.assume(assigned, hosted);
        hosted.apply(assigned.image, assigned.settings.minInsyncReplicas());
        if (fetches) {
            fetchers.assign(hosted);
        } else {
            fetchers.remove(hosted);
        }
    }

    private void open(PartitionKey key, AssignedPartition assigned) {
        open(key, assigned, store::open);
    }

    private void open(PartitionKey key, AssignedPartition assigned, LogStore.Way way) {
        TopicSettings topicSettings = assigned.settings;
        LogStore.Opening opening =
                new LogStore.Opening(assigned.image.directory(shard.rules().brokerId()), assigned.fresh);
        assigned.opening = opening;
        control.execute(() -> way.open(
                key,
                assigned.topic,
                topicSettings.log(),
                opening,
                result -> shard.loop().execute(() -> opened(key, assigned, result))));
    }

    private void opened(PartitionKey key, AssignedPartition assigned, OpenedLog result) {
        switch (result) {
            case OpenedLog.Failed(LogException cause, long watermark) -> {
                assigned.failed = true;
                if (isDeleted(assigned)) {
                    return;
                }
                if (cause.isTransient()) {
                    openLater(key, assigned, cause);
                    return;
                }
                LOG.error(
                        "Partition {}-{} stays offline on this broker: {}",
                        assigned.topic,
                        key.partition(),
                        cause.getMessage());
                assigned.damaged = cause.category() == LogException.Category.CORRUPT;
                integrity.failedToOpen(assigned, watermark);
                review(key, assigned);
            }
            case OpenedLog.Offline() -> {
                assigned.failed = true;
                if (isDeleted(assigned)) {
                    return;
                }
                LOG.warn(
                        "Partition {}-{} is out of service here until its log directory works again.",
                        assigned.topic,
                        key.partition());
            }
            case OpenedLog.Ready(PartitionLog opened, long watermark) -> {
                HostedPartition hosted = new HostedPartition(
                        shard,
                        upkeep,
                        shared,
                        key,
                        assigned.topic,
                        opened,
                        integrity.opened(key, assigned, opened, watermark));
                if (assigned.gone != null || closed) {
                    retire(hosted, assigned.gone);
                    return;
                }
                if (isFailed(hosted)) {
                    assigned.failed = true;
                    retire(hosted, null);
                    return;
                }
                assigned.hosted = hosted;
                upkeep.files().opened(hosted);
                opened.reconfigure(assigned.settings.log());
                upkeep.compaction().configured(hosted.compaction(), assigned.settings.compaction());
                hosted.throttle(assigned.settings.leaderThrottled(), assigned.settings.followerThrottled());
                hosted.delay(assigned.settings.deliveryDelayMs());
                hosted.flushEvery(assigned.settings.flushMessages(), assigned.settings.flushMs());
                assume(assigned, hosted);
                upkeep.checkpoints().queue(hosted);
                review(key, assigned);
            }
        }
    }

    private void openLater(PartitionKey key, AssignedPartition assigned, LogException cause) {
        LOG.warn(
                "Partition {}-{} is not open yet, which is tried again: {}",
                assigned.topic,
                key.partition(),
                cause.getMessage());
        Shard.Timer _ = shard.loop()
                .schedule(
                        () -> {
                            if (assigned.gone == null && !closed) {
                                assigned.failed = false;
                                open(key, assigned);
                            }
                        },
                        ShardDisk.AGAIN_NANOS);
    }

    /** Deletes it if it has to go. */
    private boolean isDeleted(AssignedPartition assigned) {
        LogStore.@Nullable Leaving gone = assigned.gone;
        if (gone != null) {
            control.execute(() -> store.delete(gone));
        }
        return gone != null;
    }

    private void leave(PartitionKey key, AssignedPartition assigned, LogStore.Leaving leaving) {
        partitions.remove(key);
        repairs.forget(key);
        assigned.gone = leaving;
        integrity.report(key, assigned);
        if (assigned.hosted != null) {
            dismiss(assigned.hosted);
            retire(assigned.hosted, leaving);
        } else if (assigned.failed) {
            control.execute(() -> store.delete(leaving));
        } else {
            LogStore.Opening opening = Objects.requireNonNull(assigned.opening);
            control.execute(() -> store.abandon(leaving, opening));
        }
    }

    private void dismiss(HostedPartition hosted) {
        fetchers.remove(hosted);
        upkeep.forget(hosted);
    }

    /** Every replica in it goes out of service; where they are known to be, they stay. */
    void directoryFailed(LogDirectory directory) {
        failedDirectories.add(directory);
        partitions.forEach((key, assigned) -> {
            @Nullable HostedPartition hosted = assigned.hosted;
            if (hosted != null && isFailed(hosted)) {
                repairs.forget(key);
                assigned.failed = true;
                assigned.hosted = null;
                dismiss(hosted);
                retire(hosted, null);
                integrity.report(key, assigned);
            }
        });
    }

    private boolean isFailed(HostedPartition hosted) {
        return failedDirectories.stream().anyMatch(directory -> directory.holds(hosted.log()));
    }

    /**
     * @param gone null: its log stays
     */
    private void retire(HostedPartition hosted, LogStore.@Nullable Leaving gone) {
        close(hosted, () -> {
            if (gone != null) {
                control.execute(() -> store.delete(gone));
            }
        });
    }

    private static void close(HostedPartition hosted, Runnable then) {
        hosted.close(() -> {
            try {
                hosted.log().close(false);
            } catch (LogException e) {
                LOG.warn("Closing {} failed.", hosted.log(), e);
            }
            then.run();
        });
    }

    // ------------------------------------------------------------------ for a while

    /** Whether the successor of a replica would know all it knows. */
    boolean mayStop(HostedPartition partition) {
        @Nullable AssignedPartition assigned = partitions.get(partition.key());
        return assigned != null
                && partition.log().integrity().condition() == LogCondition.COMPLETE
                && partition.replica().isSettled()
                && partition.replica().partitionEpoch() == assigned.image.partitionEpoch();
    }

    /**
     * Takes a replica out of service, whose user is the caller from now on.
     *
     * @return opens its log again, wherever it is then
     */
    Runnable suspend(HostedPartition hosted) {
        return suspend(hosted, store::open);
    }

    private Runnable suspend(HostedPartition hosted, LogStore.Way way) {
        PartitionKey key = hosted.key();
        AssignedPartition assigned = Objects.requireNonNull(partitions.get(key));
        assigned.hosted = null;
        repairs.forget(key);
        dismiss(hosted);
        return () -> {
            if (!isDeleted(assigned) && !closed) {
                open(key, assigned, way);
            }
        };
    }

    /** Ends; gives out the replicas, which are still to be closed. */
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
