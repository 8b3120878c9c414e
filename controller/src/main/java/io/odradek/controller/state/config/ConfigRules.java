package io.odradek.controller.state.config;

import io.odradek.common.text.Spelling;
import io.odradek.config.BrokerKeys;
import io.odradek.config.DeletedTopicKeys;
import io.odradek.config.LogKeys;
import io.odradek.config.PerGroupKeys;
import io.odradek.config.RackKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.StreamsKeys;
import io.odradek.config.TieredStorageKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ResourceKey;
import io.odradek.config.node.IgnoredKeys;
import io.odradek.config.node.RefusedKeys;
import io.odradek.config.node.SecurityKeyRules;
import io.odradek.config.node.UnknownConfigKeys;
import io.odradek.config.security.TlsKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates and normalizes dynamic config changes on the controller. */
public final class ConfigRules {
    private static final int VALUE_LENGTH_MAX = 32 << 10;

    private static final Set<String> CLUSTER_WIDE_KEYS = Set.of(
            DeletedTopicKeys.RETENTION_MS.name(),
            RackKeys.MIN_INSYNC.name(),
            RackKeys.FALLBACK.name(),
            RackKeys.LEADERS.name(),
            TieredStorageKeys.DEFAULT_ENABLE.name(),
            TieredStorageKeys.BACKUP_INTERVAL_MS.name());

    private ConfigRules() {}

    /** Looks up the topic config {@code name}. */
    public static ConfigKey<?> topicKey(String name) throws ItemRejectedException {
        return key("topic", name, TopicKeys.all());
    }

    /**
     * Looks up the config {@code name} of one resource type.
     *
     * @param keys the keys of that type
     */
    public static ConfigKey<?> key(String kind, String name, Map<String, ResourceKey<?>> keys)
            throws ItemRejectedException {
        @Nullable ResourceKey<?> key = keys.get(name);
        if (key == null) {
            throw unknown(kind, name, Spelling.didYouMean(name, keys.keySet()));
        }
        return key.key();
    }

    /** Looks up a broker config, and rejects one that cannot be changed at run time. */
    public static ConfigKey<?> brokerKey(String name) throws ItemRejectedException {
        @Nullable ConfigKey<?> key = BrokerKeys.find(name);
        if (key == null && SecurityKeyRules.baseOf(name).isPresent()) {
            RefusedKeys.@Nullable RefusedKey refusedKey =
                    RefusedKeys.all().get(SecurityKeyRules.baseOf(name).get());
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    "Cannot update these configs dynamically: [%s]; %s."
                            .formatted(
                                    name,
                                    refusedKey == null
                                            ? "set it in server.properties and restart the broker"
                                            : refusedKey.reason()));
        }
        if (key == null && IgnoredKeys.reasons().containsKey(name)) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    "Cannot update these configs dynamically: [%s]; %s."
                            .formatted(name, UnknownConfigKeys.explain(name)));
        }
        if (key == null) {
            throw unknown("broker", name, UnknownConfigKeys.explain(name));
        }
        if (key.readOnly()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    "Cannot update these configs dynamically: [%s]; set it in server.properties and restart the broker."
                            .formatted(name));
        }
        return key;
    }

    private static ItemRejectedException unknown(String kind, String name, String hint) {
        return invalid("Unknown %s config name: %s%s.".formatted(kind, name, hint.isEmpty() ? "" : " (" + hint + ")"));
    }

    /** Validates {@code value} and returns its canonical form. */
    public static String normalize(ConfigKey<?> key, @Nullable String value) throws ItemRejectedException {
        if (value == null) {
            throw invalid("Config " + key.name() + " has no value.");
        }
        if (value.length() > VALUE_LENGTH_MAX) {
            throw invalid("The value of %s has %d characters; %d are allowed."
                    .formatted(key.name(), value.length(), VALUE_LENGTH_MAX));
        }
        Optional<String> problem = key.problem(value);
        if (problem.isPresent()) {
            throw invalid("Invalid value %s for configuration %s: %s"
                    .formatted(ConfigKey.displayValue(value), key.name(), problem.get()));
        }
        return key.normalize(value);
    }

    /**
     * Validates the constraints between a topic's resulting configs.
     *
     * @param image includes the earlier items of the request
     * @return the records that raise a feature which the configs need
     */
    public static List<MetadataRecord> validateTopic(
            CommandContext context, ClusterImage image, String topic, Map<String, String> configs)
            throws ItemRejectedException {
        Map<String, String> before = image.configsOf(ConfigResource.topic(topic));
        if (topic.equals(SchemasTopic.NAME)
                && ((SchemasTopic.isOnlyCompacted(before) && !SchemasTopic.isOnlyCompacted(configs))
                        || (SchemasTopic.keepsSchemas(before) && !SchemasTopic.keepsSchemas(configs)))) {
            throw invalid("The cleanup.policy of " + topic
                    + " must be compact: retention would delete schemas that records still need.");
        }
        List<MetadataRecord> features = TieredTopicRules.validate(context, image, topic, configs);
        SchemaValidationRules.validate(topic, configs);
        RackConfigRules.validate(image, ConfigResource.topic(topic), configs);
        TableConfigRules.validate(image, topic, configs);
        requireNotGreater(topic, configs, TopicKeys.LOCAL_RETENTION_MS, TopicKeys.RETENTION_MS);
        requireNotGreater(topic, configs, TopicKeys.LOCAL_RETENTION_BYTES, TopicKeys.RETENTION_BYTES);
        requireNotGreater(topic, configs, TopicKeys.COMPACTION_LAG_MIN_MS, TopicKeys.COMPACTION_LAG_MAX_MS);
        return features;
    }

    /** Validates a group's resulting configs against the broker bounds in {@code staticConfigs}. */
    public static void validateGroup(Map<String, String> configs, Map<String, String> staticConfigs)
            throws ItemRejectedException {
        for (PerGroupKeys.BoundedKey boundedKey : PerGroupKeys.boundedKey()) {
            ConfigKey<Integer> key = boundedKey.key().key();
            int lower = boundedKey.min().in(staticConfigs);
            int upper = boundedKey.max().in(staticConfigs);
            if (configs.containsKey(key.name()) && (key.in(configs) < lower || key.in(configs) > upper)) {
                throw invalid("%s must be in the range %d to %d inclusive (broker configs %s and %s)."
                        .formatted(
                                key.name(),
                                lower,
                                upper,
                                boundedKey.min().name(),
                                boundedKey.max().name()));
            }
        }
        ConfigKey<Integer> interval = PerGroupKeys.STREAMS_OFFSET_INTERVAL_MS.key();
        int minInterval = StreamsKeys.OFFSET_INTERVAL_MIN_MS.in(staticConfigs);
        if (configs.containsKey(interval.name()) && interval.in(configs) < minInterval) {
            throw invalid("%s must be at least %d (%s)."
                    .formatted(interval.name(), minInterval, StreamsKeys.OFFSET_INTERVAL_MIN_MS.name()));
        }
        requireAtMost(configs, PerGroupKeys.STREAMS_STANDBYS, StreamsKeys.STANDBYS_MAX, staticConfigs);
        requireAtMost(configs, PerGroupKeys.STREAMS_WARMUPS, StreamsKeys.WARMUPS_MAX, staticConfigs);
        if (PerGroupKeys.DEAD_LETTER_TOPIC.key().in(configs).startsWith("__")) {
            throw invalid(PerGroupKeys.DEAD_LETTER_TOPIC.name()
                    + " must not begin with __, which is reserved for internal topics.");
        }
    }

    private static void requireAtMost(
            Map<String, String> configs,
            ResourceKey<Integer> own,
            ConfigKey<Integer> max,
            Map<String, String> staticConfigs)
            throws ItemRejectedException {
        if (configs.containsKey(own.name()) && own.key().in(configs) > max.in(staticConfigs)) {
            throw invalid("%s must be %d at most (broker config %s)."
                    .formatted(own.name(), max.in(staticConfigs), max.name()));
        }
    }

    /** Applies only if both are set; a negative limit means unlimited. */
    private static void requireNotGreater(
            String topic, Map<String, String> configs, ResourceKey<Long> smaller, ResourceKey<Long> larger)
            throws ItemRejectedException {
        if (!configs.containsKey(smaller.name()) || !configs.containsKey(larger.name())) {
            return;
        }
        long lower = smaller.key().in(configs);
        long upper = larger.key().in(configs);
        if (upper >= 0 && lower > upper) {
            throw invalid("%s (%d) must not exceed %s (%d) in topic '%s'."
                    .formatted(smaller.name(), lower, larger.name(), upper, topic));
        }
    }

    /**
     * Validates a broker config change. Eligible leader replicas are correct only if all brokers and controllers use
     * the same min.insync.replicas.
     *
     * @param broker empty for the cluster-wide default
     * @param value null for a removal
     */
    public static void validateBroker(String broker, String key, @Nullable String value) throws ItemRejectedException {
        if (broker.isEmpty()
                && value != null
                && (TlsKeys.ofListener(key) != null || key.equals(LogKeys.CORDONED.name()))) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    "Cannot update these configs at default cluster level, broker id must be specified: [" + key
                            + "].");
        }
        if (!broker.isEmpty() && value != null && CLUSTER_WIDE_KEYS.contains(key)) {
            throw invalid(key + " applies to the whole cluster. Set it with --entity-default.");
        }
        Optional<String> zero = key.equals(LogKeys.RETENTION_MS.name()) && value != null
                ? LogKeys.zeroRetention(key, value)
                : Optional.empty();
        if (zero.isPresent()) {
            throw invalid(zero.get());
        }
        if (!key.equals(ReplicationKeys.MIN_INSYNC.name())) {
            return;
        }
        if (!broker.isEmpty()) {
            throw invalid(
                    "min.insync.replicas must be the same on all brokers: eligible leader replicas depend on it. Set it for the topic or with --entity-default.");
        }
        if (value == null) {
            throw invalid(
                    "min.insync.replicas of the cluster cannot be removed: eligible leader replicas depend on it. Set it to another value.");
        }
    }

    public static ItemRejectedException invalid(String message) {
        return new ItemRejectedException(ErrorCode.INVALID_CONFIG, message);
    }
}
