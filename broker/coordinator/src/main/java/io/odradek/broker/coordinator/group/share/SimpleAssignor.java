package io.odradek.broker.coordinator.group.share;

import io.odradek.broker.coordinator.group.common.PartitionRacks;
import io.odradek.broker.coordinator.group.common.RackAlignment;
import io.odradek.broker.coordinator.group.common.RackAlignment.Slot;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberValue.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The assignor of share groups. It maps a topic's subscribers and its partitions onto the same interval in equal parts,
 * and gives each member the partitions that it overlaps. Every member gets a partition, every partition gets a member,
 * and the load can be equal. Members then exchange partitions for those whose preferred leader is in their rack.
 */
final class SimpleAssignor {
    static final String NAME = "simple";

    private SimpleAssignor() {}

    /** Returns the assignment by member id. */
    static Map<String, List<TopicPartition>> assign(ShareGroup group, ClusterImage image) {
        SortedMap<String, List<String>> subscribers = new TreeMap<>();
        Map<String, List<TopicPartition>> assigned = new LinkedHashMap<>();
        group.members().forEach((id, member) -> {
            assigned.put(id, new ArrayList<>());
            for (String topic : new TreeSet<>(member.metadata().subscribedTopicNames())) {
                subscribers.computeIfAbsent(topic, _ -> new ArrayList<>()).add(id);
            }
        });
        boolean hasRacks = hasRacks(group);
        var racks = new PartitionRacks(image, true);
        subscribers.forEach((name, ids) -> image.topic(name)
                .map(topic -> group.topics().get(topic.id()))
                .ifPresent(topic -> {
                    List<Slot<Integer>> slots = overlaps(group, ids, topic.partitions());
                    if (hasRacks) {
                        RackAlignment.align(slots, partition -> racks.of(topic.topicId(), partition));
                    }
                    Map<String, Set<Integer>> byMember = new LinkedHashMap<>();
                    ids.forEach(id -> byMember.put(id, new LinkedHashSet<>()));
                    slots.forEach(slot ->
                            Objects.requireNonNull(byMember.get(slot.member())).add(slot.partition()));
                    byMember.forEach((id, partitions) -> Objects.requireNonNull(assigned.get(id))
                            .add(new TopicPartition(topic.topicId(), List.copyOf(partitions))));
                }));
        return assigned;
    }

    static boolean hasRacks(ShareGroup group) {
        return group.members().values().stream()
                .anyMatch(member -> member.metadata().rackId() != null);
    }

    private static List<Slot<Integer>> overlaps(ShareGroup group, List<String> ids, List<Integer> partitions) {
        List<Slot<Integer>> slots = new ArrayList<>();
        long count = partitions.size();
        for (int i = 0; i < ids.size(); i++) {
            String id = ids.get(i);
            @Nullable
            String rack =
                    Objects.requireNonNull(group.members().get(id)).metadata().rackId();
            partitions
                    .subList((int) (i * count / ids.size()), (int) Math.ceilDiv((i + 1) * count, ids.size()))
                    .forEach(partition -> slots.add(new Slot<>(id, rack, partition, false)));
        }
        return slots;
    }
}
