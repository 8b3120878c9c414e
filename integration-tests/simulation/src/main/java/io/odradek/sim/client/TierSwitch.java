package io.odradek.sim.client;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The ways to configure a topic's tiering. Each sets or deletes the same keys, so it is valid after any other. */
public enum TierSwitch {
    /** With the brokers' short local retention. */
    ON(Map.of("remote.storage.enable", "true")),
    /** Records are uploaded late, and then deleted locally at once. */
    LAGGING(Map.of("remote.storage.enable", "true", "local.retention.ms", "1000", "remote.copy.lag.ms", "900")),
    /** Both tiers keep all records. */
    KEEP_LOCAL(Map.of("remote.storage.enable", "true", "local.retention.ms", "-2", "local.retention.bytes", "-2")),
    COPY_DISABLED(Map.of(
            "remote.storage.enable", "true",
            "remote.log.copy.disable", "true",
            "local.retention.ms", "-2",
            "local.retention.bytes", "-2")),
    /** The records are copied back to the brokers. */
    OFF(Map.of("remote.storage.enable", "false")),
    /** The records that are only in the bucket are lost. */
    DISCARD(Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));

    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
    private final Map<String, String> configs;

    TierSwitch(Map<String, String> configs) {
        this.configs = configs;
    }

    /** Whether a request was rejected only because the controller has not yet heard from every node. */
    public static boolean isFeaturePending(@Nullable String errorMessage) {
        return errorMessage != null && errorMessage.startsWith("Tiered Storage functionality is disabled");
    }

    /** The configs of a new topic. */
    public Map<String, String> configs() {
        return configs;
    }

    /** The changes to an existing topic; an empty value deletes the config. */
    public SortedMap<String, String> changes() {
        SortedMap<String, String> changes = new TreeMap<>();
        for (TierSwitch any : values()) {
            any.configs.keySet().forEach(key -> changes.put(key, configs.getOrDefault(key, "")));
        }
        return changes;
    }
}
