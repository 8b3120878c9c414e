package io.odradek.broker.coordinator.group.share;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataKey;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataValue;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePVector;

/**
 * Tracks the topics in which a share group may have a start offset, so that these can be described and deleted with the
 * group.
 *
 * <p>The partitions that a topic has when the group first sees it start according to {@code share.auto.offset.reset}. A
 * partition that is added later starts at offset 0. It is <i>initializing</i>, and not assigned, until the share
 * coordinator has stored that offset.
 */
final class ShareGroupTopics {
    private ShareGroupTopics() {}

    /** Those that still exist, with all their partitions. */
    static List<TopicImage> of(ShareGroup group, ClusterImage image) {
        return group.topics().keySet().stream()
                .flatMap(id -> image.topic(id).stream())
                .toList();
    }

    /** Those that are deleted and can be restored, with the group's state in them. */
    private static List<TopicImage> deleted(ShareGroup group, ClusterImage image) {
        return group.topics().keySet().stream()
                .flatMap(id -> image.deletedTopics().retained(id).stream())
                .map(topic -> new TopicImage(topic.id(), topic.name(), TreePVector.from(topic.partitions())))
                .toList();
    }

    static void add(ShareGroup group, Collection<String> names, ClusterImage image, CoordinatorEffects out) {
        Stream<TopicImage> more = names.stream().flatMap(name -> image.topic(name).stream());
        write(group, Stream.concat(all(group, image), more), Set.of(), out);
    }

    static void remove(ShareGroup group, Set<UUID> ids, ClusterImage image, CoordinatorEffects out) {
        write(group, all(group, image).filter(topic -> !ids.contains(topic.id())), Set.of(), out);
    }

    static List<SharePartitionKey> initializing(ShareGroup group, ClusterImage image) {
        return group.initializing().values().stream()
                .filter(topic -> image.deletedTopics().retained(topic.topicId()).isEmpty())
                .flatMap(topic -> topic.partitions().stream()
                        .map(index -> new SharePartitionKey(group.groupId(), topic.topicId(), index)))
                .toList();
    }

    static void initialized(ShareGroup group, Set<SharePartitionKey> keys, ClusterImage image, CoordinatorEffects out) {
        write(group, all(group, image), keys, out);
    }

    static Stream<TopicImage> all(ShareGroup group, ClusterImage image) {
        return Stream.concat(of(group, image).stream(), deleted(group, image).stream());
    }

    private static void write(
            ShareGroup group, Stream<TopicImage> topics, Set<SharePartitionKey> initialized, CoordinatorEffects out) {
        SortedMap<UUID, TopicPartitionsInfo> assignable = new TreeMap<>();
        SortedMap<UUID, TopicPartitionsInfo> initializing = new TreeMap<>();
        topics.forEach(topic -> {
            @Nullable TopicPartitionsInfo known = group.topics().get(topic.id());
            Set<Integer> before = known == null ? Set.of() : Set.copyOf(known.partitions());
            List<Integer> ready = new ArrayList<>();
            List<Integer> added = new ArrayList<>();
            for (int index = 0; index < topic.partitions().size(); index++) {
                boolean isReady = known == null
                        || before.contains(index)
                        || initialized.contains(new SharePartitionKey(group.groupId(), topic.id(), index));
                (isReady ? ready : added).add(index);
            }
            assignable.put(topic.id(), new TopicPartitionsInfo(topic.id(), topic.name(), ready));
            if (!added.isEmpty()) {
                initializing.put(topic.id(), new TopicPartitionsInfo(topic.id(), topic.name(), added));
            }
        });
        if (!assignable.equals(group.topics()) || !initializing.equals(group.initializing())) {
            out.append(CoordinatorRecord.of(
                    new ShareGroupStatePartitionMetadataKey(group.groupId()),
                    new ShareGroupStatePartitionMetadataValue(
                            List.copyOf(initializing.values()), List.copyOf(assignable.values()), List.of()),
                    0));
        }
    }
}
