package io.odradek.broker.coordinator.group.share;

import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberValue.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The assignor of share groups. It maps a topic's subscribers and its partitions onto the same interval in equal parts,
 * and gives each member the partitions that it overlaps. Every member gets a partition, every partition gets a member,
 * and the load can be equal.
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
        subscribers.forEach((name, ids) -> image.topic(name)
                .map(topic -> group.topics().get(topic.id()))
                .ifPresent(topic -> {
                    long partitions = topic.partitions().size();
                    for (int i = 0; i < ids.size(); i++) {
                        int from = (int) (i * partitions / ids.size());
                        int to = (int) Math.ceilDiv((i + 1) * partitions, ids.size());
                        Objects.requireNonNull(assigned.get(ids.get(i)))
                                .add(new TopicPartition(
                                        topic.topicId(),
                                        List.copyOf(topic.partitions().subList(from, to))));
                    }
                }));
        return assigned;
    }
}
