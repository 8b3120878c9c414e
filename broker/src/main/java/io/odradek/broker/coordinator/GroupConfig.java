package io.odradek.broker.coordinator;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.coordinator.group.shared.AssignmentInterval;
import io.odradek.broker.coordinator.group.shared.GroupNumber;
import io.odradek.broker.coordinator.group.shared.GroupSettings;
import io.odradek.broker.coordinator.runtime.RuntimeSettings;
import io.odradek.controller.image.config.ConfigException;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.GroupKeys;
import io.odradek.controller.image.config.GroupOwnKeys;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.batch.Compression;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What {@code server.properties} says about groups. */
public final class GroupConfig {
    public static final String TOPIC = "__consumer_offsets";

    private GroupConfig() {}

    /**
     * @throws ConfigException when keys contradict each other
     */
    public static GroupSettings settings(BrokerConfig config, TopicConfigs dynamic) {
        atMost(config, GroupKeys.MIN_SESSION_MS, GroupKeys.MAX_SESSION_MS);
        return new GroupSettings(
                new GroupSettings.Classic(
                        config.get(GroupKeys.MIN_SESSION_MS),
                        config.get(GroupKeys.MAX_SESSION_MS),
                        config.get(GroupKeys.INITIAL_DELAY_MS),
                        config.get(GroupKeys.MAX_SIZE)),
                new GroupSettings.Consumer(
                        time(config, GroupOwnKeys.SESSION_MS, GroupKeys.CONSUMER_SESSION_MS),
                        time(config, GroupOwnKeys.HEARTBEAT_MS, GroupKeys.CONSUMER_HEARTBEAT_MS),
                        config.get(GroupKeys.CONSUMER_MAX_SIZE),
                        config.get(GroupKeys.CONSUMER_ASSIGNORS),
                        GroupSettings.Migration.valueOf(
                                config.get(GroupKeys.CONSUMER_MIGRATION).toUpperCase(Locale.ROOT)),
                        config.get(GroupKeys.CONSUMER_REGEX_REFRESH_MS),
                        new AssignmentInterval(GroupOwnKeys.ASSIGNMENT_MS, dynamic)),
                new GroupSettings.Offsets(
                        config.get(GroupKeys.RETENTION_MINUTES) * 60_000L,
                        config.get(GroupKeys.RETENTION_CHECK_MS),
                        config.get(GroupKeys.METADATA_BYTES)),
                ShareConfig.members(config, dynamic),
                StreamsConfig.settings(config, dynamic));
    }

    private static GroupNumber time(BrokerConfig config, GroupOwnKeys.Bounded ofGroup, ConfigKey<Integer> usual) {
        atMost(config, ofGroup.min(), usual);
        atMost(config, usual, ofGroup.max());
        return new GroupNumber(ofGroup.key(), config.get(ofGroup.min()), config.get(usual), config.get(ofGroup.max()));
    }

    private static void atMost(BrokerConfig config, ConfigKey<Integer> less, ConfigKey<Integer> more) {
        int a = config.get(less);
        int b = config.get(more);
        if (a > b) {
            throw new ConfigException("%s is %d, which is more than %s=%d: change one of them."
                    .formatted(less.name(), a, more.name(), b));
        }
    }

    public static RuntimeSettings runtime(BrokerConfig config) {
        return new RuntimeSettings(
                config.get(GroupKeys.LOAD_BYTES),
                config.get(GroupKeys.COMMIT_TIMEOUT_MS),
                Compression.byId(config.get(GroupKeys.TOPIC_CODEC)).orElse(Compression.NONE));
    }

    /** The configs with which the topic is created. */
    public static Map<String, String> topicConfigs(BrokerConfig config) {
        return new TreeMap<>(Map.of(
                "cleanup.policy", "compact",
                "compression.type", "producer",
                "segment.bytes", Integer.toString(config.get(GroupKeys.TOPIC_SEGMENT_BYTES))));
    }
}
