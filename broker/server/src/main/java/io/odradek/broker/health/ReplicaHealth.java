package io.odradek.broker.health;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import java.util.List;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/** Evaluates the health checks of one broker from the state of its replicas in the metadata. */
public record ReplicaHealth(ClusterImage image, int broker) {
    /** Returns the reason why the broker is not in service. */
    public String outOfServiceReason(UUID incarnation) {
        BrokerImage self = image.brokers().get(broker);
        if (self == null || !self.incarnationId().equals(incarnation)) {
            return ("No controller has registered broker %d yet: start a majority of the controllers and"
                            + " check the broker's log.")
                    .formatted(broker);
        }
        if (self.inControlledShutdown()) {
            return "Broker %d is stopping.".formatted(broker);
        }
        return self.fenced()
                ? ("Broker %d is fenced: it is starting or stopping, or the controllers are not"
                                + " receiving its heartbeats.")
                        .formatted(broker)
                : ("No active controller has responded to broker %d recently: check that a majority"
                                + " of the controllers is running and reachable.")
                        .formatted(broker);
    }

    /**
     * Reports replicas that have yet to rejoin the ISR. Ignores replicas that cannot rejoin because they have no leader
     * or no online log directory, and replicas that a reassignment is adding.
     */
    public List<String> catchUpProblems() {
        BrokerImage self = image.brokers().get(broker);
        return count(
                        "Replicas on this broker that are not in sync yet",
                        (_, partition) -> partition.isReplica(broker)
                                && !partition.isr().contains(broker)
                                && partition.leader() != PartitionImage.NO_LEADER
                                && !partition.addingReplicas().contains(broker)
                                && (self == null || self.hasOnline(partition.directory(broker))))
                .toList();
    }

    /**
     * Reports partitions that depend on this broker until another replica catches up. Ignores partitions that depend on
     * it even with all replicas in sync, because waiting would not help them.
     *
     * @param required by topic
     */
    public List<String> stopProblems(Function<String, IsrRequirement> required) {
        return Stream.of(
                        count(
                                "Partitions that would have no leader",
                                (_, partition) -> dependsOnThisBroker(partition)
                                        && partition.isr().size() == 1),
                        count(
                                "Partitions that would have fewer in-sync replicas than min.insync.replicas",
                                (topic, partition) -> dependsOnThisBroker(partition)
                                        && partition.isr().size() > 1
                                        && partition.isr().size()
                                                <= required.apply(topic).minReplicas()),
                        count(
                                "Partitions that would have in-sync replicas in fewer racks than min.insync.racks",
                                (topic, partition) -> dependsOnThisBroker(partition)
                                        && !hasRacksWithoutThisBroker(required.apply(topic), partition.isr(), partition)
                                        && hasRacksWithoutThisBroker(
                                                required.apply(topic), partition.replicas(), partition)))
                .flatMap(Function.identity())
                .toList();
    }

    private boolean hasRacksWithoutThisBroker(IsrRequirement required, List<Integer> inSync, PartitionImage partition) {
        return required.hasRacks(
                inSync.stream().filter(id -> id != broker).toList(), partition.replicationFactor(), image::rackOf);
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
                : Stream.of(
                        "%s: %d, such as %s. Run kafka-explain.sh for details.".formatted(description, found, example));
    }
}
