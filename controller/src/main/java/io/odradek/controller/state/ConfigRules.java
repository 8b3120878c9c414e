package io.odradek.controller.state;

import io.odradek.controller.image.config.BrokerKeys;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.ForeignKeys;
import io.odradek.controller.image.config.GroupOwnKeys;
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
    static ConfigKey<?> topicKey(String name) throws Refusal {
        return key("topic", name, TopicKeys.all());
    }

    /**
     * The config {@code name} of one kind of resource.
     *
     * @param keys that this kind has
     */
    static ConfigKey<?> key(String kind, String name, Map<String, ResourceKey<?>> keys) throws Refusal {
        @Nullable ResourceKey<?> key = keys.get(name);
        if (key == null) {
            throw unknown(kind, name, ForeignKeys.didYouMean(name, keys.keySet()));
        }
        return key.key();
    }

    /** The config {@code name} of a broker or of all; refuses what a running one cannot follow. */
    static ConfigKey<?> brokerKey(String name) throws Refusal {
        @Nullable ConfigKey<?> key = BrokerKeys.find(name);
        if (key == null && SecurityKeyRules.baseOf(name).isPresent()) {
            RefusedKeys.@Nullable Refused refused =
                    RefusedKeys.all().get(SecurityKeyRules.baseOf(name).get());
            throw new Refusal(
                    ErrorCode.INVALID_REQUEST,
                    "Cannot update these configs dynamically: [%s]; %s."
                            .formatted(
                                    name,
                                    refused == null
                                            ? "set it in server.properties and restart the broker"
                                            : refused.reason()));
        }
        if (key == null && IgnoredKeys.reasons().containsKey(name)) {
            throw new Refusal(
                    ErrorCode.INVALID_REQUEST,
                    "Cannot update these configs dynamically: [%s]; %s.".formatted(name, ForeignKeys.why(name)));
        }
        if (key == null) {
            throw unknown("broker", name, ForeignKeys.why(name));
        }
        if (key.readOnly()) {
            throw new Refusal(
                    ErrorCode.INVALID_REQUEST,
                    "Cannot update these configs dynamically: [%s]; set it in server.properties and restart the broker."
                            .formatted(name));
        }
        return key;
    }

    private static Refusal unknown(String kind, String name, String hint) {
        return invalid("Unknown %s config name: %s%s.".formatted(kind, name, hint.isEmpty() ? "" : " (" + hint + ")"));
    }

    /** {@code value} in its normal form. */
    static String normal(ConfigKey<?> key, @Nullable String value) throws Refusal {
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
                    .formatted(ConfigKey.shown(value), key.name(), problem.get()));
        }
        return key.normal(value);
    }

    /** What a topic's own configs say together, as they are going to be. */
    static void validateTopic(String topic, Map<String, String> configs) throws Refusal {
        notMore(topic, configs, TopicKeys.LOCAL_RETENTION_MS, TopicKeys.RETENTION_MS);
        notMore(topic, configs, TopicKeys.LOCAL_RETENTION_BYTES, TopicKeys.RETENTION_BYTES);
        notMore(topic, configs, TopicKeys.COMPACTION_LAG_MIN_MS, TopicKeys.COMPACTION_LAG_MAX_MS);
        if (TopicKeys.REMOTE_STORAGE.key().in(configs)) {
            throw invalid("remote.storage.enable cannot be true: this cluster has no tiered storage.");
        }
    }

    /** What a group's own configs are going to be, within what {@code fixed} says of brokers. */
    static void validateGroup(Map<String, String> configs, Map<String, String> fixed) throws Refusal {
        for (GroupOwnKeys.Bounded bounded : GroupOwnKeys.bounded()) {
            ConfigKey<Integer> key = bounded.key().key();
            int least = bounded.min().in(fixed);
            int most = bounded.max().in(fixed);
            if (configs.containsKey(key.name()) && (key.in(configs) < least || key.in(configs) > most)) {
                throw invalid("%s must be in the range %d to %d inclusive: %s and %s of the brokers say so."
                        .formatted(
                                key.name(),
                                least,
                                most,
                                bounded.min().name(),
                                bounded.max().name()));
            }
        }
        ConfigKey<Integer> interval = GroupOwnKeys.STREAMS_OFFSET_INTERVAL_MS.key();
        int shortest = StreamsKeys.OFFSET_INTERVAL_MIN_MS.in(fixed);
        if (configs.containsKey(interval.name()) && interval.in(configs) < shortest) {
            throw invalid("%s must be at least %d (%s)."
                    .formatted(interval.name(), shortest, StreamsKeys.OFFSET_INTERVAL_MIN_MS.name()));
        }
        atMost(configs, GroupOwnKeys.STREAMS_STANDBYS, StreamsKeys.STANDBYS_MAX, fixed);
        atMost(configs, GroupOwnKeys.STREAMS_WARMUPS, StreamsKeys.WARMUPS_MAX, fixed);
        if (GroupOwnKeys.DEAD_LETTER_TOPIC.key().in(configs).startsWith("__")) {
            throw invalid(GroupOwnKeys.DEAD_LETTER_TOPIC.name() + " must not begin with __, as internal topics do.");
        }
    }

    private static void atMost(
            Map<String, String> configs, ResourceKey<Integer> own, ConfigKey<Integer> max, Map<String, String> fixed)
            throws Refusal {
        if (configs.containsKey(own.name()) && own.key().in(configs) > max.in(fixed)) {
            throw invalid("%s must be %d at most: %s of the brokers says so."
                    .formatted(own.name(), max.in(fixed), max.name()));
        }
    }

    /** Where both are set; less than 0 is without limit. */
    private static void notMore(
            String topic, Map<String, String> configs, ResourceKey<Long> part, ResourceKey<Long> whole) throws Refusal {
        if (!configs.containsKey(part.name()) || !configs.containsKey(whole.name())) {
            return;
        }
        long least = part.key().in(configs);
        long most = whole.key().in(configs);
        if (most >= 0 && least > most) {
            throw invalid("%s is %d, more than %s, %d, of topic '%s'."
                    .formatted(part.name(), least, whole.name(), most, topic));
        }
    }

    /**
     * Eligible leader replicas are only true where every broker and controller goes by the same
     * value.
     *
     * @param broker empty for all
     * @param value null when it is to be removed
     */
    static void validateBroker(String broker, String key, @Nullable String value) throws Refusal {
        if (broker.isEmpty() && value != null && TlsKeys.ofListener(key) != null) {
            throw new Refusal(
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

    static Refusal invalid(String message) {
        return new Refusal(ErrorCode.INVALID_CONFIG, message);
    }
}
