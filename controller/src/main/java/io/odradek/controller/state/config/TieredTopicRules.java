package io.odradek.controller.state.config;

import io.odradek.config.TieredStorageKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.EffectiveConfigs;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates the configs of tiered topics, and switches tiering on and off. */
public final class TieredTopicRules {

    private static final String ENABLE = TopicKeys.REMOTE_STORAGE.name();
    private static final String INTERNAL_PREFIX = "__";
    private static final String BY_DEFAULT =
            " New topics are tiered because %s is true.".formatted(TieredStorageKeys.DEFAULT_ENABLE.name());

    private TieredTopicRules() {}

    public static boolean isTiered(ClusterImage image, String topic) {
        return TopicKeys.REMOTE_STORAGE.key().in(image.configsOf(ConfigResource.topic(topic)));
    }

    /**
     * Whether a new topic is tiered unless it says otherwise. The default is copied, so it never switches a topic later.
     * The schema registry must load while the store is down, also from a topic that a mirror has created.
     */
    public static boolean isTieredByDefault(ClusterImage image, ControllerSettings settings, String topic) {
        return !topic.startsWith(INTERNAL_PREFIX)
                && !topic.equals(SchemasTopic.NAME)
                && TopicConfigs.ofController(settings.staticConfigs())
                        .ofThisBroker(image, TieredStorageKeys.DEFAULT_ENABLE);
    }

    /**
     * Validates a topic's resulting configs, and returns the records that raise the feature if it is the first tiered one.
     *
     * @param image includes the earlier items of the request
     */
    static List<MetadataRecord> validate(
            CommandContext context, ClusterImage image, String topic, Map<String, String> configs)
            throws ItemRejectedException {
        if (!TopicKeys.REMOTE_STORAGE.key().in(configs)) {
            return List.of();
        }
        if (topic.startsWith(INTERNAL_PREFIX)) {
            throw ConfigRules.invalid(
                    "%s cannot be true for '%s': topics whose names begin with __ are internal, and are never tiered."
                            .formatted(ENABLE, topic));
        }
        boolean enabled = FeatureLevels.hasTieredStorage(image);
        Optional<String> obstacle = enabled ? Optional.empty() : TieringFeature.obstacleToRaising(context);
        if (obstacle.isPresent()) {
            throw ConfigRules.invalid(
                    "Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log storage. "
                            + obstacle.get()
                            + (isTieredByDefault(image, context.settings(), topic) ? BY_DEFAULT : ""));
        }
        EffectiveConfigs effective = new EffectiveConfigs(withConfigs(image, topic, configs), context.settings());
        Limits limits = new Limits(effective, topic);
        limits.validate(TopicKeys.RETENTION_BYTES, TopicKeys.LOCAL_RETENTION_BYTES, TopicKeys.COPY_LAG_BYTES);
        limits.validate(TopicKeys.RETENTION_MS, TopicKeys.LOCAL_RETENTION_MS, TopicKeys.COPY_LAG_MS);
        return enabled ? List.of() : TieringRecords.enable(context.nextOffset());
    }

    private static ClusterImage withConfigs(ClusterImage image, String topic, Map<String, String> configs) {
        ConfigResource resource = ConfigResource.topic(topic);
        DraftBatch draft = new DraftBatch(image);
        image.configsOf(resource).keySet().forEach(key -> draft.add(MetadataRecords.config(resource, key, null)));
        configs.forEach((key, value) -> draft.add(MetadataRecords.config(resource, key, value)));
        return draft.image();
    }

    /** Apache Kafka's rules and messages, on effective values. */
    private record Limits(EffectiveConfigs effective, String topic) {

        void validate(ResourceKey<Long> totalKey, ResourceKey<Long> localKey, ResourceKey<Long> lagKey)
                throws ItemRejectedException {
            long total = value(totalKey);
            long local = value(localKey) == TieredStorageKeys.SAME_AS_RETENTION ? total : value(localKey);
            if (total >= 0 && local == -1) {
                throw invalid(
                        localKey, "Value must not be -1 as %s value is set as %d.".formatted(totalKey.name(), total));
            }
            if (total >= 0 && local > total) {
                throw invalid(
                        localKey,
                        "Value must not be more than %s property value: %d".formatted(totalKey.name(), total));
            }
            if (local >= 0 && value(lagKey) > local) {
                throw invalid(
                        lagKey, "Value must not exceed %s (effective value: %d)".formatted(localKey.name(), local));
            }
            if (local != total && value(TopicKeys.REMOTE_COPY_DISABLE)) {
                throw ConfigRules.invalid(
                        "When `remote.log.copy.disable` is set to true, the `%s` and `%s` must be set to the identical value because there will be no more logs copied to the remote storage."
                                .formatted(localKey.name(), totalKey.name()));
            }
        }

        private <T> T value(ResourceKey<T> key) {
            return effective.configs().effective(effective.image(), topic, key);
        }

        private ItemRejectedException invalid(ResourceKey<Long> key, String rule) {
            return ConfigRules.invalid(
                    "Invalid value %d for configuration %s: %s".formatted(value(key), key.name(), rule));
        }
    }

    /**
     * Bumps the leader epochs of a topic whose tiering was switched, which fences the operations of the earlier mode. A
     * partition without a leader gets a new epoch with its next one.
     */
    public static List<MetadataRecord> afterConfigChange(ClusterImage before, ClusterImage after, String name) {
        List<MetadataRecord> records = new ArrayList<>();
        if (isTiered(before, name) == isTiered(after, name)) {
            return records;
        }
        TopicImage old = before.topic(name).orElseThrow();
        for (PartitionImage partition : after.topic(name).orElseThrow().partitions()) {
            if (partition.leader() != PartitionImage.NO_LEADER
                    && partition.leaderEpoch()
                            == old.partitions().get(partition.partition()).leaderEpoch()) {
                records.add(MetadataRecords.leaderEpochBump(old.id(), partition.partition()));
            }
        }
        return records;
    }
}
