package io.odradek.broker.queue;

import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.coordinator.share.Span;
import io.odradek.broker.queue.rules.Acknowledgement;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ConfigResource;
import io.odradek.wire.api.ErrorCode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The share partitions of one shard: those it leads, and those it stands by for. Confined to it. */
final class ShardQueues {
    private static final int STANDBYS_MAX = 10_000;

    private final QueueTools tools;
    private final Map<ShareKey, SharePartition> partitions = new HashMap<>();
    private final Map<ShareKey, Standby> standbys = new HashMap<>();

    ShardQueues(QueueTools tools) {
        this.tools = tools;
    }

    QueueTools tools() {
        return tools;
    }

    /** Of each partition in turn until the taker has enough; those that were not looked at are left out. */
    Map<PartitionKey, Taken> take(String group, List<PartitionKey> some, Taker taker, Want want) {
        Map<PartitionKey, Taken> taken = new LinkedHashMap<>();
        Want left = want;
        for (PartitionKey partition : some) {
            if (left.isMet()) {
                passOn(group, partition);
                continue;
            }
            @Nullable SharePartition led = open(key(group, partition), partition);
            Taken one = led == null ? Taken.failed(gate(partition)) : led.take(taker, left);
            taken.put(partition, one);
            left = left.less(one.records(), one.bytes());
        }
        return taken;
    }

    /** See {@link SharePartition#availableBytes}. */
    int availableBytes(String group, PartitionKey partition, Taker taker, int minBytes) {
        @Nullable SharePartition led = open(key(group, partition), partition);
        return led == null ? MinBytesWait.ENOUGH : led.availableBytes(taker, minBytes);
    }

    /** Null unless this broker leads the partition. */
    private @Nullable SharePartition open(ShareKey key, PartitionKey partition) {
        @Nullable SharePartition found = find(key);
        if (found == null) {
            ErrorCode gate = gate(partition);
            @Nullable PartitionAccess led = tools.replicas().access(partition);
            if (led == null || gate != ErrorCode.NONE) {
                return null;
            }
            @Nullable Standby standby = standbys.get(key);
            Standby.@Nullable Ready ready =
                    standby == null ? null : standby.handOver(led.replica().leaderEpoch());
            found = new SharePartition(tools, key, led, ready, () -> partitions.remove(key));
            partitions.put(key, found);
        }
        return found;
    }

    void standBy(ShareKey key, PartitionKey partition, int leaderEpoch) {
        @Nullable PartitionAccess here = tools.replicas().access(partition);
        if (here == null || !here.replica().followsInSync() || here.replica().leaderEpoch() != leaderEpoch) {
            return;
        }
        @Nullable Standby standby = standbys.get(key);
        if (standby != null && standby.leaderEpoch() != leaderEpoch) {
            standby.end();
        }
        if (standbys.containsKey(key) || standbys.size() < STANDBYS_MAX) {
            standbys.computeIfAbsent(key, _ -> new Standby(tools, key, leaderEpoch, () -> standbys.remove(key)))
                    .called();
        }
    }

    private ErrorCode gate(PartitionKey partition) {
        @Nullable PartitionAccess led = tools.replicas().access(partition);
        return led == null ? ErrorCode.NOT_LEADER_OR_FOLLOWER : led.replica().leaderGate(-1);
    }

    void acknowledge(
            String group,
            PartitionKey partition,
            String member,
            List<Span<Acknowledgement.Type>> said,
            Consumer<ErrorCode> then) {
        @Nullable SharePartition found = find(key(group, partition));
        if (found != null) {
            found.acknowledge(member, said, then);
        } else {
            ErrorCode gate = gate(partition);
            then.accept(gate == ErrorCode.NONE ? ErrorCode.INVALID_RECORD_STATE : gate);
        }
    }

    /** Applies changed configs, which may make records deliverable to members that are waiting. */
    void configsChanged(Set<ConfigResource> changed) {
        partitions.values().stream()
                .filter(partition -> partition.isConfiguredBy(changed))
                .toList()
                .forEach(SharePartition::changed);
    }

    /** Who was woken for the partition does not come. */
    void passOn(String group, PartitionKey partition) {
        with(group, partition, SharePartition::changed);
    }

    /** If it is there. */
    void with(String group, PartitionKey partition, Consumer<SharePartition> work) {
        @Nullable SharePartition found = find(key(group, partition));
        if (found != null) {
            work.accept(found);
        }
    }

    private @Nullable SharePartition find(ShareKey key) {
        @Nullable SharePartition found = partitions.get(key);
        return found != null && found.check() ? found : null;
    }

    private static ShareKey key(String group, PartitionKey partition) {
        return new ShareKey(group, partition.topicId(), partition.partition());
    }
}
