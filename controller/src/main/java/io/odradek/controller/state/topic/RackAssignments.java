package io.odradek.controller.state.topic;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.EffectiveConfigs;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.ReplicationRules;
import io.odradek.wire.api.ErrorCode;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses the assignments and configs that would leave a partition in too few racks for {@code min.insync.racks}, and so without writes. */
public final class RackAssignments {
    private RackAssignments() {}

    /** For new partitions. Under the fallback, a rack that is out counts although it gets no replica. */
    static void checkNew(
            CommandContext context,
            String topic,
            ReplicationRules rules,
            List<List<Integer>> partitions,
            ErrorCode error)
            throws ItemRejectedException {
        Set<String> excused = rules.rackFallback() ? context.racksOut() : Set.of();
        for (List<Integer> replicas : partitions) {
            if (!spans(context.image()::rackOf, rules, replicas, excused)) {
                throw tooFewRacks(context.image()::rackOf, error, "topic '" + topic + "'", rules, replicas);
            }
        }
    }

    /** A partition that is already in too few racks may be reordered, and may move for as long as the fallback keeps it writable. */
    public static void checkTarget(
            CommandContext context, String name, ReplicationRules rules, PartitionImage current, List<Integer> target)
            throws ItemRejectedException {
        IntFunction<String> rackOf = context.image()::rackOf;
        List<Integer> original = Reassignments.original(current);
        Set<String> excused = new HashSet<>();
        if (rules.rackFallback() && !spans(rackOf, rules, original, Set.of())) {
            excused.addAll(context.racksOut());
            excused.addAll(current.excusedRacks());
        }
        if (!spans(rackOf, rules, target, excused) && !Set.copyOf(target).equals(Set.copyOf(original))) {
            throw tooFewRacks(rackOf, ErrorCode.INVALID_REPLICA_ASSIGNMENT, name, rules, target);
        }
    }

    /** Why the configs of {@code after} must not replace those of {@code before}, if they ask more of one of these topics than it can give. */
    public static Optional<String> obstacleToConfigs(
            EffectiveConfigs before,
            EffectiveConfigs after,
            Collection<TopicImage> topics,
            IntFunction<String> rackOf) {
        return topics.stream()
                .filter(topic ->
                        isStricter(after.replicationRules(topic.name()), before.replicationRules(topic.name())))
                .sorted(Comparator.comparing(TopicImage::name))
                .flatMap(topic -> obstacleIn(rackOf, topic, after.replicationRules(topic.name())).stream())
                .findFirst();
    }

    /** Why brokers must not get the racks of {@code rackOf}, if a topic that has enough racks now would have too few. */
    public static Optional<String> obstacleToRacks(
            CommandContext context, IntFunction<String> before, IntFunction<String> rackOf) {
        return context.image().topics().values().stream()
                .sorted(Comparator.comparing(TopicImage::name))
                .flatMap(topic -> {
                    ReplicationRules rules = context.configs().replicationRules(topic.name());
                    return obstacleIn(rackOf, topic, rules)
                            .filter(_ -> obstacleIn(before, topic, rules).isEmpty())
                            .stream();
                })
                .findFirst();
    }

    private static boolean isStricter(ReplicationRules after, ReplicationRules before) {
        int minRacks = after.isr().minRacks();
        return minRacks > before.isr().minRacks() || (minRacks > 1 && before.rackFallback() && !after.rackFallback());
    }

    private static Optional<String> obstacleIn(IntFunction<String> rackOf, TopicImage topic, ReplicationRules rules) {
        return topic.partitions().stream()
                .flatMap(partition -> Stream.of(Reassignments.original(partition), Reassignments.target(partition))
                        .filter(replicas -> !spans(rackOf, rules, replicas, Set.of()))
                        .map(replicas ->
                                "min.insync.racks=%d would block writes with acks=all to %s-%d, whose replicas are in too few racks: %s. Set broker.rack on every broker, and spread the replicas with kafka-balance.sh first."
                                        .formatted(
                                                rules.isr().minRacks(),
                                                topic.name(),
                                                partition.partition(),
                                                describe(rackOf, replicas))))
                .findFirst();
    }

    private static boolean spans(
            IntFunction<String> rackOf, ReplicationRules rules, List<Integer> replicas, Set<String> excused) {
        return rules.isr().hasRacks(replicas, replicas.size(), rackOf, excused);
    }

    private static ItemRejectedException tooFewRacks(
            IntFunction<String> rackOf, ErrorCode error, String name, ReplicationRules rules, List<Integer> replicas) {
        return new ItemRejectedException(
                error,
                "The replicas of %s would be in too few racks for min.insync.racks=%d, so it would reject writes with acks=all: %s. It needs brokers in more racks that are registered and not cordoned, or a lower min.insync.racks."
                        .formatted(name, rules.isr().minRacks(), describe(rackOf, replicas)));
    }

    private static String describe(IntFunction<String> rackOf, List<Integer> replicas) {
        return replicas.stream()
                .map(id -> "broker " + id
                        + (rackOf.apply(id).isEmpty() ? " without broker.rack" : " in rack " + rackOf.apply(id)))
                .collect(Collectors.joining(", "));
    }
}
