package io.odradek.broker.replica;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageDelta.PartitionDelta;
import io.odradek.controller.image.ImageDelta.TopicDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates one metadata delta into updates for this broker's partitions. Each instance is used once, by one thread.
 */
final class PartitionUpdateCollector {
    private final TopicSettings.Source topics;
    private final int self;
    private final ClusterImage image;
    private final Map<PartitionKey, PartitionUpdate> updates = new HashMap<>();

    /**
     * Keyed by a topic's config overrides, which thousands of topics may share: parsing them for each would delay a
     * failover.
     */
    private final Map<Overrides, TopicSettings> settingsCache = new HashMap<>();

    private record Overrides(Map<String, String> configs, boolean mirrored) {}

    private PartitionUpdateCollector(TopicSettings.Source topics, int self, ClusterImage image) {
        this.topics = topics;
        this.self = self;
        this.image = image;
    }

    /**
     * @param self this broker's id
     * @param incremental whether partitions added by {@code delta} are new to this broker; false for the first
     *     image after startup
     */
    static Map<PartitionKey, PartitionUpdate> of(
            TopicSettings.Source topics, int self, ClusterImage image, ImageDelta delta, boolean incremental) {
        PartitionUpdateCollector all = new PartitionUpdateCollector(topics, self, image);
        for (TopicDelta topic : delta.topics().values()) {
            all.addChanged(incremental, topic);
        }
        if (changesBrokerConfigs(delta, self)) {
            image.topics().values().forEach(all::addReconfigured);
        } else {
            for (ConfigResource resource : delta.configs()) {
                image.topic(resource.name()).ifPresent(all::addReconfigured);
            }
        }
        delta.mirrorTopics().forEach(id -> image.topic(id).ifPresent(all::addReconfigured));
        return all.updates;
    }

    /**
     * The removals, under their former names, of the replicas of topics that were deleted and restored under another
     * name within {@code delta}. They must be applied before the other updates.
     */
    static List<PartitionUpdate> renamed(ImageDelta delta, int self) {
        List<PartitionUpdate> removals = new ArrayList<>(0);
        for (TopicDelta topic : delta.topics().values()) {
            delta.before()
                    .topic(topic.id())
                    .filter(old -> !old.name().equals(topic.name()))
                    .ifPresent(old -> old.partitions().stream()
                            .filter(partition -> partition.isReplica(self))
                            .forEach(partition -> removals.add(new PartitionUpdate(
                                    new PartitionKey(old.id(), partition.partition()),
                                    old.name(),
                                    null,
                                    null,
                                    false,
                                    null))));
        }
        return removals;
    }

    /** This broker's replicas whose remote log changed. */
    static Stream<PartitionKey> changedHeads(ImageDelta delta, int self) {
        return delta.remoteLogs().stream()
                .filter(log -> delta.after()
                        .partition(log.topicId(), log.partition())
                        .filter(partition -> partition.isReplica(self))
                        .isPresent())
                .map(log -> new PartitionKey(log.topicId(), log.partition()));
    }

    /** Whether this broker's configs or the cluster-wide defaults changed. */
    static boolean changesBrokerConfigs(ImageDelta delta, int self) {
        return delta.configs().stream()
                .anyMatch(resource -> resource.type() == ConfigResource.Type.BROKER
                        && (resource.name().isEmpty() || resource.name().equals(Integer.toString(self))));
    }

    /** Whether a broker was added, removed or changed, ignoring its directories' served offsets. */
    static boolean changesBrokers(ImageDelta delta) {
        return delta.brokers().stream().anyMatch(id -> {
            @Nullable BrokerImage before = delta.before().brokers().get(id);
            @Nullable BrokerImage after = delta.after().brokers().get(id);
            return before == null || after == null || !before.equalsIgnoringServedOffsets(after);
        });
    }

    private void addChanged(boolean incremental, TopicDelta topic) {
        @Nullable TopicSettings settings = null;
        // A restored topic is not new to its replicas.
        boolean restored = topic.kind() == ImageDelta.Kind.CREATED
                && image.deletedTopics().byId().containsKey(topic.id());
        for (PartitionDelta partition : topic.partitions()) {
            PartitionKey key = new PartitionKey(topic.id(), partition.index());
            @Nullable PartitionImage after = partition.after();
            boolean wasReplica =
                    partition.before() != null && partition.before().isReplica(self);
            if (after == null) {
                updates.put(key, new PartitionUpdate(key, topic.name(), null, null, false, null));
            } else if (wasReplica || after.isReplica(self)) {
                settings = settings == null ? settings(topic.name()) : settings;
                updates.put(
                        key,
                        new PartitionUpdate(
                                key, topic.name(), after, settings, incremental && !wasReplica && !restored, null));
            }
        }
    }

    private void addReconfigured(TopicImage topic) {
        for (PartitionImage partition : topic.partitions()) {
            if (partition.isReplica(self)) {
                PartitionKey key = new PartitionKey(topic.id(), partition.partition());
                updates.putIfAbsent(
                        key, new PartitionUpdate(key, topic.name(), partition, settings(topic.name()), false, null));
            }
        }
    }

    private TopicSettings settings(String topic) {
        return settingsCache.computeIfAbsent(
                new Overrides(
                        image.configsOf(ConfigResource.topic(topic)), TopicSettings.Source.isMirrored(image, topic)),
                _ -> topics.of(image, topic));
    }
}
