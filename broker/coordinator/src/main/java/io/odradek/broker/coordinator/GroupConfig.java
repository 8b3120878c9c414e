package io.odradek.broker.coordinator;

import io.odradek.broker.coordinator.group.common.AssignmentInterval;
import io.odradek.broker.coordinator.group.common.BoundedGroupConfig;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.runtime.CoordinatorRuntimeSettings;
import io.odradek.config.GroupKeys;
import io.odradek.config.PerGroupKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.batch.Compression;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Reads the group coordinator's settings from {@code server.properties}. */
public final class GroupConfig {

    private GroupConfig() {}

    /**
     * @throws ConfigException when keys contradict each other
     */
    public static GroupSettings settings(BrokerConfig config, TopicConfigs dynamic) {
        requireAtMost(config, GroupKeys.MIN_SESSION_MS, GroupKeys.MAX_SESSION_MS);
        return new GroupSettings(
                new GroupSettings.Classic(
                        config.get(GroupKeys.MIN_SESSION_MS),
                        config.get(GroupKeys.MAX_SESSION_MS),
                        config.get(GroupKeys.INITIAL_DELAY_MS),
                        config.get(GroupKeys.MAX_SIZE)),
                new GroupSettings.Consumer(
                        boundedConfig(config, PerGroupKeys.SESSION_MS, GroupKeys.CONSUMER_SESSION_MS),
                        boundedConfig(config, PerGroupKeys.HEARTBEAT_MS, GroupKeys.CONSUMER_HEARTBEAT_MS),
                        config.get(GroupKeys.CONSUMER_MAX_SIZE),
                        config.get(GroupKeys.CONSUMER_ASSIGNORS),
                        GroupSettings.Migration.valueOf(
                                config.get(GroupKeys.CONSUMER_MIGRATION).toUpperCase(Locale.ROOT)),
                        config.get(GroupKeys.CONSUMER_REGEX_REFRESH_MS),
                        new AssignmentInterval(PerGroupKeys.ASSIGNMENT_MS, dynamic)),
                new GroupSettings.Offsets(
                        config.get(GroupKeys.RETENTION_MINUTES) * 60_000L,
                        config.get(GroupKeys.RETENTION_CHECK_MS),
                        config.get(GroupKeys.METADATA_BYTES)),
                ShareConfig.groupSettings(config, dynamic),
                StreamsConfig.settings(config, dynamic));
    }

    private static BoundedGroupConfig boundedConfig(
            BrokerConfig config, PerGroupKeys.BoundedKey groupKeys, ConfigKey<Integer> defaultValue) {
        requireAtMost(config, groupKeys.min(), defaultValue);
        requireAtMost(config, defaultValue, groupKeys.max());
        return new BoundedGroupConfig(
                groupKeys.key(), config.get(groupKeys.min()), config.get(defaultValue), config.get(groupKeys.max()));
    }

    private static void requireAtMost(BrokerConfig config, ConfigKey<Integer> lower, ConfigKey<Integer> upper) {
        int a = config.get(lower);
        int b = config.get(upper);
        if (a > b) {
            throw new ConfigException("%s is %d, which is more than %s=%d: change one of them."
                    .formatted(lower.name(), a, upper.name(), b));
        }
    }

    public static CoordinatorRuntimeSettings runtime(BrokerConfig config) {
        return new CoordinatorRuntimeSettings(
                config.get(GroupKeys.LOAD_BYTES),
                config.get(GroupKeys.COMMIT_TIMEOUT_MS),
                Compression.byId(config.get(GroupKeys.TOPIC_CODEC)).orElse(Compression.NONE));
    }

    /** The configs with which {@code __consumer_offsets} is created. */
    public static Map<String, String> topicConfigs(BrokerConfig config) {
        return new TreeMap<>(Map.of(
                "cleanup.policy", "compact",
                "compression.type", "producer",
                "segment.bytes", Integer.toString(config.get(GroupKeys.TOPIC_SEGMENT_BYTES))));
    }
}
