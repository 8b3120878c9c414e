package io.odradek.controller.image;

import io.odradek.controller.image.ImageDelta.Kind;
import io.odradek.controller.image.ImageDelta.PartitionDelta;
import io.odradek.controller.image.ImageDelta.TopicDelta;
import io.odradek.controller.image.tiering.RemoteLogId;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Tracks which parts of the metadata image a batch changed, to build an {@link ImageDelta}. */
final class ImageChangeTracker {
    private final Map<UUID, BitSet> partitions = new LinkedHashMap<>();
    private final Set<Integer> brokers = new LinkedHashSet<>();
    private final Set<ConfigResource> configs = new LinkedHashSet<>();
    private final Set<UUID> deletedTopics = new LinkedHashSet<>();
    private final Set<RemoteLogId> remoteLogs = new LinkedHashSet<>();
    private final Set<UUID> mirrorTopics = new LinkedHashSet<>();
    private boolean mirrors;
    private boolean tiering;
    private boolean features;
    private boolean access;

    void topic(UUID id) {
        partitions.computeIfAbsent(id, _ -> new BitSet());
    }

    void partition(UUID topicId, int partition) {
        partitions.computeIfAbsent(topicId, _ -> new BitSet()).set(partition);
    }

    void broker(int id) {
        brokers.add(id);
    }

    void config(ConfigResource resource) {
        configs.add(resource);
    }

    void deletedTopic(UUID id) {
        deletedTopics.add(id);
    }

    void remoteLog(RemoteLogId id) {
        remoteLogs.add(id);
    }

    void tiering() {
        tiering = true;
    }

    void mirrorTopic(UUID id) {
        mirrorTopics.add(id);
    }

    void mirrors() {
        mirrors = true;
    }

    void features() {
        features = true;
    }

    void access() {
        access = true;
    }

    void compare(ClusterImage before, ClusterImage after) {
        for (TopicImage topic : after.topics().values()) {
            @Nullable TopicImage old = before.topics().get(topic.id());
            if (old == null || !old.equals(topic)) {
                compare(old, topic);
            }
        }
        for (TopicImage topic : before.topics().values()) {
            if (!after.topics().containsKey(topic.id())) {
                topic(topic.id());
            }
        }
        brokers.addAll(differing(before.brokers(), after.brokers()));
        configs.addAll(differing(before.configs(), after.configs()));
        deletedTopics.addAll(
                differing(before.deletedTopics().byId(), after.deletedTopics().byId()));
        deletedTopics.addAll(differing(
                before.deletedTopics().purgedMs(), after.deletedTopics().purgedMs()));
        features |= !before.features().equals(after.features());
        access |= !before.access().equals(after.access());
        compare(before.tiering(), after.tiering());
        mirrors |= !before.mirrors().equals(after.mirrors());
        mirrorTopics.addAll(before.mirrors().changedTopics(after.mirrors()));
    }

    private void compare(TieringImage before, TieringImage after) {
        for (UUID topic : differing(before.heads(), after.heads())) {
            differing(before.headsOf(topic), after.headsOf(topic))
                    .forEach(partition -> remoteLog(new RemoteLogId(topic, partition)));
        }
        tiering |= !before.purgeTasks().equals(after.purgeTasks())
                || !before.verifications().equals(after.verifications())
                || !before.supportingBrokers().equals(after.supportingBrokers())
                || before.enabledOffset() != after.enabledOffset()
                || !before.storeId().equals(after.storeId())
                || !before.backupAttempt().equals(after.backupAttempt())
                || !Objects.equals(before.backup(), after.backup());
    }

    private void compare(@Nullable TopicImage old, TopicImage topic) {
        topic(topic.id());
        for (PartitionImage partition : topic.partitions()) {
            int i = partition.partition();
            if (old == null
                    || i >= old.partitions().size()
                    || !old.partitions().get(i).equals(partition)) {
                partition(topic.id(), i);
            }
        }
    }

    private static <K, V> Set<K> differing(Map<K, V> before, Map<K, V> after) {
        Set<K> keys = new HashSet<>();
        after.forEach((key, value) -> {
            if (!Objects.equals(before.get(key), value)) {
                keys.add(key);
            }
        });
        for (K key : before.keySet()) {
            if (!after.containsKey(key)) {
                keys.add(key);
            }
        }
        return keys;
    }

    ImageDelta delta(ClusterImage before, ClusterImage after) {
        Map<UUID, TopicDelta> topics = new HashMap<>();
        partitions.forEach((id, touched) -> {
            @Nullable
            TopicDelta delta = delta(id, before.topics().get(id), after.topics().get(id), touched);
            if (delta != null) {
                topics.put(id, delta);
            }
        });
        return new ImageDelta(
                before,
                after,
                Collections.unmodifiableMap(topics),
                Collections.unmodifiableSet(new LinkedHashSet<>(brokers)),
                Collections.unmodifiableSet(new LinkedHashSet<>(configs)),
                features,
                access,
                Collections.unmodifiableSet(new LinkedHashSet<>(deletedTopics)),
                Collections.unmodifiableSet(new LinkedHashSet<>(remoteLogs)),
                tiering,
                Collections.unmodifiableSet(new LinkedHashSet<>(mirrorTopics)),
                mirrors);
    }

    private static @Nullable TopicDelta delta(
            UUID id, @Nullable TopicImage before, @Nullable TopicImage after, BitSet touched) {
        if (after == null) {
            // Created and removed in the same batch, so it was never visible.
            return before == null
                    ? null
                    : new TopicDelta(id, before.name(), Kind.REMOVED, deltas(before, null, all(before)));
        }
        return before == null
                ? new TopicDelta(id, after.name(), Kind.CREATED, deltas(null, after, all(after)))
                : new TopicDelta(id, after.name(), Kind.CHANGED, deltas(before, after, touched.stream()));
    }

    private static IntStream all(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size());
    }

    private static List<PartitionDelta> deltas(
            @Nullable TopicImage before, @Nullable TopicImage after, IntStream indexes) {
        return indexes.mapToObj(i -> new PartitionDelta(i, at(before, i), at(after, i)))
                .toList();
    }

    private static @Nullable PartitionImage at(@Nullable TopicImage topic, int index) {
        return topic == null ? null : topic.partition(index);
    }
}
