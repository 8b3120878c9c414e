package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.PartitionRacks;
import io.odradek.broker.coordinator.group.consumer.assignor.ConsumerGroupAssignor;
import io.odradek.broker.coordinator.group.consumer.assignor.GroupSpec;
import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.broker.coordinator.group.consumer.assignor.RangeAssignor;
import io.odradek.broker.coordinator.group.consumer.assignor.UniformAssignor;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Computes the target assignment of a consumer group (KIP-848), at most once per group epoch, with the assignor that
 * most members request.
 */
final class ConsumerTargetAssigner {
    private final Map<String, ConsumerGroupAssignor> assignors = new LinkedHashMap<>();

    /**
     * @param names the first is the default
     */
    ConsumerTargetAssigner(List<String> names) {
        for (String name : names) {
            assignors.put(name, assignor(name));
        }
    }

    private static ConsumerGroupAssignor assignor(String name) {
        return switch (name) {
            case "uniform" -> new UniformAssignor();
            case "range" -> new RangeAssignor();
            default ->
                throw new IllegalArgumentException(
                        "Unknown assignor '" + name + "' in group.consumer.assignors: use uniform or range");
        };
    }

    Collection<String> names() {
        return Collections.unmodifiableSet(assignors.keySet());
    }

    /** The assignor that most members request; ties go to the first configured one. */
    ConsumerGroupAssignor preferred(ConsumerGroup group) {
        Map<String, Integer> votes = new HashMap<>();
        for (ConsumerGroupMember member : group.members()) {
            @Nullable String requested = member.metadata().serverAssignor();
            if (requested != null) {
                votes.merge(requested, 1, Integer::sum);
            }
        }
        ConsumerGroupAssignor winner = assignors.values().iterator().next();
        int maxVotes = 0;
        for (ConsumerGroupAssignor candidate : assignors.values()) {
            int count = votes.getOrDefault(candidate.name(), 0);
            if (count > maxVotes) {
                maxVotes = count;
                winner = candidate;
            }
        }
        return winner;
    }

    void update(ConsumerGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        if (group.epoch() <= group.assignmentEpoch()) {
            return;
        }
        Map<String, PartitionSet> targets = preferred(group).assign(groupSpec(group, image));
        for (ConsumerGroupMember member : group.members()) {
            PartitionSet target = targets.getOrDefault(member.id(), PartitionSet.EMPTY);
            if (!target.equals(member.target())) {
                out.append(ConsumerGroupRecords.target(group.groupId(), member.id(), target));
            }
        }
        out.append(ConsumerGroupRecords.assignmentEpoch(group.groupId(), group.epoch(), now.wallMs()));
    }

    private record Subscription(List<String> names, String regex) {}

    private static GroupSpec groupSpec(ConsumerGroup group, ClusterImage image) {
        Map<UUID, Integer> counts = new HashMap<>();
        Map<Subscription, Set<UUID>> topics = new HashMap<>();
        List<GroupSpec.MemberSpec> members = new ArrayList<>();
        for (ConsumerGroupMember member : group.members()) {
            Set<UUID> ids = topics.computeIfAbsent(
                    new Subscription(member.topics(), member.regex()), s -> existing(s, group, image, counts));
            members.add(new GroupSpec.MemberSpec(
                    member.id(),
                    member.instanceId(),
                    ids,
                    member.target(),
                    member.metadata().rackId()));
        }
        return new GroupSpec(members, counts, new PartitionRacks(image, false)::of);
    }

    private static Set<UUID> existing(
            Subscription subscription, ConsumerGroup group, ClusterImage image, Map<UUID, Integer> counts) {
        Set<UUID> ids = new TreeSet<>();
        List<String> matching = group.subscriptions().topicsOf(subscription.regex);
        for (List<String> names : List.of(subscription.names, matching == null ? List.<String>of() : matching)) {
            for (String name : names) {
                Optional<TopicImage> topic = image.topic(name);
                if (topic.isPresent()) {
                    ids.add(topic.get().id());
                    counts.put(topic.get().id(), topic.get().partitions().size());
                }
            }
        }
        return ids;
    }
}
