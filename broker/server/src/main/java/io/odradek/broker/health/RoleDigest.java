package io.odradek.broker.health;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import org.jspecify.annotations.Nullable;

/**
 * A hash of what a broker must know to serve correctly: its registration, the leader of each of its partitions, and the ISR of those that
 * it leads. Brokers compare it, so it must not change between releases.
 */
final class RoleDigest {
    private RoleDigest() {}

    /** Takes time in proportion to the cluster's partitions. */
    static long of(ClusterImage image, int brokerId) {
        @Nullable BrokerImage broker = image.brokers().get(brokerId);
        long digest = broker == null || broker.fenced() ? 0 : mix(0, broker.epoch());
        for (TopicImage topic : image.topics().values()) {
            long topicHash = mix(topic.id().getMostSignificantBits(), topic.id().getLeastSignificantBits());
            for (PartitionImage partition : topic.partitions()) {
                if (partition.isReplica(brokerId)) {
                    long role = mix(mix(topicHash, partition.partition()), partition.leaderEpoch());
                    digest += mix(role, partition.leader() == brokerId ? partition.partitionEpoch() : -1);
                }
            }
        }
        return digest;
    }

    private static long mix(long hash, long value) {
        long mixed = (hash + value + 1) * 0x9e3779b97f4a7c15L;
        return mixed ^ (mixed >>> 29);
    }
}
