package io.odradek.broker.share;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.share.rules.Acknowledgement;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.ErrorCode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The share partitions of one event loop: those that this broker leads, and its standbys. Confined to the event loop.
 */
final class ShardSharePartitions {
    private static final int STANDBYS_MAX = 10_000;

    private final SharePartitionContext context;
    private final Map<SharePartitionKey, SharePartition> partitions = new HashMap<>();
    private final Map<SharePartitionKey, StandbySharePartition> standbys = new HashMap<>();

    ShardSharePartitions(SharePartitionContext context) {
        this.context = context;
    }

    SharePartitionContext context() {
        return context;
    }

    /**
     * Acquires from each partition in order until the limits are reached; partitions that were not tried are omitted
     * from the result.
     */
    Map<PartitionKey, AcquisitionResult> acquire(
            String group, List<PartitionKey> requested, AcquiringMember acquirer, AcquireLimits limits) {
        Map<PartitionKey, AcquisitionResult> results = new LinkedHashMap<>();
        AcquireLimits remaining = limits;
        for (PartitionKey partition : requested) {
            if (remaining.isExhausted()) {
                wakeNext(group, partition);
                continue;
            }
            @Nullable SharePartition led = open(key(group, partition), partition);
            AcquisitionResult result =
                    led == null ? AcquisitionResult.failed(leaderError(partition)) : led.acquire(acquirer, remaining);
            results.put(partition, result);
            remaining = remaining.minus(result.records(), result.bytes());
        }
        return results;
    }

    /** See {@link SharePartition#availableBytes}. */
    int availableBytes(String group, PartitionKey partition, AcquiringMember acquirer, int minBytes) {
        @Nullable SharePartition led = open(key(group, partition), partition);
        return led == null ? MinBytesWait.ENOUGH : led.availableBytes(acquirer, minBytes);
    }

    /** Null unless this broker leads the partition. */
    private @Nullable SharePartition open(SharePartitionKey key, PartitionKey partition) {
        @Nullable SharePartition found = find(key);
        if (found == null) {
            ErrorCode leaderError = leaderError(partition);
            @Nullable PartitionAccess led = context.replicas().access(partition);
            if (led == null || leaderError != ErrorCode.NONE) {
                return null;
            }
            @Nullable StandbySharePartition standby = standbys.get(key);
            StandbySharePartition.@Nullable StandbyState standbyState =
                    standby == null ? null : standby.handOver(led.replica().leaderEpoch());
            found = new SharePartition(context, key, led, standbyState, () -> partitions.remove(key));
            partitions.put(key, found);
        }
        return found;
    }

    void standBy(SharePartitionKey key, PartitionKey partition, int leaderEpoch) {
        @Nullable PartitionAccess hosted = context.replicas().access(partition);
        if (hosted == null
                || !hosted.replica().followsInSync()
                || hosted.replica().leaderEpoch() != leaderEpoch) {
            return;
        }
        @Nullable StandbySharePartition standby = standbys.get(key);
        if (standby != null && standby.leaderEpoch() != leaderEpoch) {
            standby.end();
        }
        if (standbys.containsKey(key) || standbys.size() < STANDBYS_MAX) {
            standbys.computeIfAbsent(
                            key, _ -> new StandbySharePartition(context, key, leaderEpoch, () -> standbys.remove(key)))
                    .renew();
        }
    }

    private ErrorCode leaderError(PartitionKey partition) {
        @Nullable PartitionAccess led = context.replicas().access(partition);
        // A share consumer does not notice the leader epoch that a fence begins.
        boolean moved = new TopicOwners(context.metadata().current())
                .redirects(partition.topicId(), context.shard().wallClockMs());
        return led == null || moved
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                : led.replica().checkLeader(-1);
    }

    void acknowledge(
            String group,
            PartitionKey partition,
            String member,
            List<OffsetSpan<Acknowledgement.Type>> acknowledgements,
            Consumer<ErrorCode> then) {
        @Nullable SharePartition found = find(key(group, partition));
        if (found != null) {
            found.acknowledge(member, acknowledgements, then);
        } else {
            ErrorCode leaderError = leaderError(partition);
            then.accept(leaderError == ErrorCode.NONE ? ErrorCode.INVALID_RECORD_STATE : leaderError);
        }
    }

    /** Applies changed configs, which may make records deliverable to members that are waiting. */
    void configsChanged(Set<ConfigResource> changed) {
        partitions.values().stream()
                .filter(partition -> partition.isConfiguredBy(changed))
                .toList()
                .forEach(SharePartition::changed);
    }

    List<SharePartitionStatus> status() {
        return partitions.values().stream()
                .flatMap(partition -> partition.status().stream())
                .toList();
    }

    /** The member that was woken for the partition will not fetch it, so the next one is woken. */
    void wakeNext(String group, PartitionKey partition) {
        with(group, partition, SharePartition::changed);
    }

    /** Runs {@code work} if the share partition is open. */
    void with(String group, PartitionKey partition, Consumer<SharePartition> work) {
        @Nullable SharePartition found = find(key(group, partition));
        if (found != null) {
            work.accept(found);
        }
    }

    private @Nullable SharePartition find(SharePartitionKey key) {
        @Nullable SharePartition found = partitions.get(key);
        return found != null && found.check() ? found : null;
    }

    private static SharePartitionKey key(String group, PartitionKey partition) {
        return new SharePartitionKey(group, partition.topicId(), partition.partition());
    }
}
