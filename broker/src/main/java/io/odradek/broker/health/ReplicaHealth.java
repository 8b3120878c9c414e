package io.odradek.broker.health;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import java.util.List;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** What the metadata say of one broker's replicas. */
public record ReplicaHealth(ClusterImage image, int broker) {
    /** Why a broker that is not in service is not. */
    public String outOfServiceReason(UUID incarnation) {
        BrokerImage self = image.brokers().get(broker);
        if (self == null || !self.incarnationId().equals(incarnation)) {
            return "No controller has registered broker %d yet: start a majority of the controllers, and see its log."
                    .formatted(broker);
        }
        if (self.inControlledShutdown()) {
            return "Broker %d is stopping.".formatted(broker);
        }
        return self.fenced()
                ? "Broker %d is fenced: it is starting or stopping, or the controllers do not hear it."
                        .formatted(broker)
                : "No active controller has answered broker %d lately: see that a majority of the controllers runs and can be reached."
                        .formatted(broker);
    }

    /**
     * Replicas that are on their way back into the ISR. Nobody is kept waiting for those that cannot get there, without a leader
     * or a working directory, nor for those that a reassignment adds.
     */
    public List<String> catchUpProblems() {
        BrokerImage self = image.brokers().get(broker);
        return count(
                        "Replicas here that are not in sync yet",
                        (_, partition) -> partition.isReplica(broker)
                                && !partition.isr().contains(broker)
                                && partition.leader() != PartitionImage.NO_LEADER
                                && !partition.addingReplicas().contains(broker)
                                && (self == null || self.hasOnline(partition.directory(broker))))
                .toList();
    }

    /**
     * Partitions that need this broker until another replica is back. Those that need it with all replicas in sync do not count:
     * waiting would not help them.
     *
     * @param minInSync by topic
     */
    public List<String> stopProblems(ToIntFunction<String> minInSync) {
        return Stream.concat(
                        count(
                                "Partitions that would have no leader",
                                (_, partition) ->
                                        dependsOnThisBroker(partition) && partition.isr().size() == 1),
                        count(
                                "Partitions that would have fewer in-sync replicas than min.insync.replicas",
                                (topic, partition) -> dependsOnThisBroker(partition)
                                        && partition.isr().size() > 1
                                        && partition.isr().size() <= minInSync.applyAsInt(topic)))
                .toList();
    }

    private boolean dependsOnThisBroker(PartitionImage partition) {
        return partition.isr().size() < partition.replicas().size()
                && partition.isr().contains(broker);
    }

    private Stream<String> count(String description, BiPredicate<String, PartitionImage> matches) {
        int found = 0;
        String example = "";
        for (TopicImage topic : image.topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                if (matches.test(topic.name(), partition) && found++ == 0) {
                    example = topic.name() + "-" + partition.partition();
                }
            }
        }
        return found == 0
                ? Stream.empty()
                : Stream.of("%s: %d, such as %s. kafka-explain.sh tells more.".formatted(description, found, example));
    }
}
