package io.odradek.controller.state;

import io.odradek.controller.image.config.BrokerKeys;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.UnknownConfigKeys;
import io.odradek.controller.image.config.PerGroupKeys;
import io.odradek.controller.image.config.IgnoredKeys;
import io.odradek.controller.image.config.RefusedKeys;
import io.odradek.controller.image.config.ReplicationKeys;
import io.odradek.controller.image.config.ResourceKey;
import io.odradek.controller.image.config.SecurityKeyRules;
import io.odradek.controller.image.config.StreamsKeys;
import io.odradek.controller.image.config.TlsKeys;
import io.odradek.controller.image.config.TopicKeys;
import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Which configs may be set to what, and how that is written down. */
final class ConfigRules {
    private static final int VALUE_LENGTH_MAX = 32 << 10;

    private ConfigRules() {}

    /** The topic config {@code name}. */
    static ConfigKey<?> topicKey(String name) throws ItemRejectedException {
        return key("topic", name, TopicKeys.all());
    }

    /**
     * The config {@code name} of one kind of resource.
     *
     * @param keys that this kind has
     */
    static ConfigKey<?> key(String kind, String name, Map<String, ResourceKey<?>> keys) throws ItemRejectedException {
        @Nullable ResourceKey<?> key = keys.get(name);
        if (key == null) {
            throw unknown(kind, name, UnknownConfigKeys.didYouMean(name, keys.keySet()));
        }
        return key.key();
    }

    /** The config {@code name} of a broker or of all; refuses what a running one cannot follow. */
    static ConfigKey<?> brokerKey(String name) throws ItemRejectedException {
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
                    "Cannot update these configs dynamically: [%s]; %s.".formatted(name, UnknownConfigKeys.explain(name)));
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

    /** {@code value} in its normal form. */
    static String normalize(ConfigKey<?> key, @Nullable String value) throws ItemRejectedException {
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

    /** What a topic's own configs say together, as they are going to be. */
    static void validateTopic(String topic, Map<String, String> configs) throws ItemRejectedException {
        requireNotGreater(topic, configs, TopicKeys.LOCAL_RETENTION_MS, TopicKeys.RETENTION_MS);
        requireNotGreater(topic, configs, TopicKeys.LOCAL_RETENTION_BYTES, TopicKeys.RETENTION_BYTES);
        requireNotGreater(topic, configs, TopicKeys.COMPACTION_LAG_MIN_MS, TopicKeys.COMPACTION_LAG_MAX_MS);
        if (TopicKeys.REMOTE_STORAGE.key().in(configs)) {
            throw invalid("remote.storage.enable cannot be true: this cluster has no tiered storage.");
        }
    }

    /** What a group's own configs are going to be, within what {@code staticConfigs} says of brokers. */
    static void validateGroup(Map<String, String> configs, Map<String, String> staticConfigs) throws ItemRejectedException {
        for (PerGroupKeys.BoundedKey boundedKey : PerGroupKeys.boundedKey()) {
            ConfigKey<Integer> key = boundedKey.key().key();
            int lower = boundedKey.min().in(staticConfigs);
            int upper = boundedKey.max().in(staticConfigs);
            if (configs.containsKey(key.name()) && (key.in(configs) < lower || key.in(configs) > upper)) {
                throw invalid("%s must be in the range %d to %d inclusive: %s and %s of the brokers say so."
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
            throw invalid(PerGroupKeys.DEAD_LETTER_TOPIC.name() + " must not begin with __, as internal topics do.");
        }
    }

    private static void requireAtMost(
            Map<String, String> configs, ResourceKey<Integer> own, ConfigKey<Integer> max, Map<String, String> staticConfigs)
            throws ItemRejectedException {
        if (configs.containsKey(own.name()) && own.key().in(configs) > max.in(staticConfigs)) {
            throw invalid("%s must be %d at most: %s of the brokers says so."
                    .formatted(own.name(), max.in(staticConfigs), max.name()));
        }
    }

    /** Where both are set; less than 0 is without limit. */
    private static void requireNotGreater(
            String topic, Map<String, String> configs, ResourceKey<Long> smaller, ResourceKey<Long> larger) throws ItemRejectedException {
        if (!configs.containsKey(smaller.name()) || !configs.containsKey(larger.name())) {
            return;
        }
        long lower = smaller.key().in(configs);
        long upper = larger.key().in(configs);
        if (upper >= 0 && lower > upper) {
            throw invalid("%s is %d, more than %s, %d, of topic '%s'."
                    .formatted(smaller.name(), lower, larger.name(), upper, topic));
        }
    }

    /**
     * Eligible leader replicas are only true where every broker and controller goes by the same
     * value.
     *
     * @param broker empty for all
     * @param value null when it is to be removed
     */
    static void validateBroker(String broker, String key, @Nullable String value) throws ItemRejectedException {
        if (broker.isEmpty() && value != null && TlsKeys.ofListener(key) != null) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    "Cannot update these configs at default cluster level, broker id must be specified: [" + key
                            + "].");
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

    static ItemRejectedException invalid(String message) {
        return new ItemRejectedException(ErrorCode.INVALID_CONFIG, message);
    }
}
