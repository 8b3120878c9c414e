package io.odradek.tools.explain.facts;

import io.odradek.tools.state.ConfigView;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * A config change that the cluster has validated but not applied.
 *
 * @param keys the requested keys that the cluster knows
 * @param refusal why the cluster rejects the change; null if it accepts it or did not respond
 */
public record ProposedConfigChange(
        ConfigResource resource,
        Map<String, String> requested,
        Map<String, KeyInfo> keys,
        boolean accepted,
        @Nullable String refusal) {

    /** The broker defaults whose impact is analysed, mapped to the corresponding topic keys. */
    public static final Map<String, String> TOPIC_KEYS = Map.of(
            "log.retention.ms", "retention.ms",
            "log.retention.bytes", "retention.bytes",
            "log.local.retention.ms", "local.retention.ms",
            "log.local.retention.bytes", "local.retention.bytes",
            "log.cleanup.policy", "cleanup.policy",
            "message.max.bytes", "max.message.bytes",
            "min.insync.replicas", "min.insync.replicas",
            "min.insync.racks", "min.insync.racks",
            "min.insync.racks.fallback", "min.insync.racks.fallback",
            "unclean.leader.election.enable", "unclean.leader.election.enable");

    /** The current state of a config key. */
    public record KeyInfo(String value, boolean readOnly, boolean secret, String documentation) {}

    public ProposedConfigChange {
        requested = Collections.unmodifiableMap(new TreeMap<>(requested));
        keys = Map.copyOf(keys);
    }

    public boolean concernsTopics() {
        return resource.type() == ConfigResource.Type.TOPIC
                || requested.keySet().stream().anyMatch(TOPIC_KEYS::containsKey);
    }

    /** Whether the change may switch tiering off, with or without deleting the remote records. */
    public boolean mayEndTiering() {
        return requested.containsKey("remote.storage.enable") || requested.containsKey("remote.log.delete.on.disable");
    }

    /** Returns the topic's config as it would be after the change. */
    public ConfigView applyTo(ConfigView topic) {
        if (resource.type() == ConfigResource.Type.TOPIC) {
            return topic.with(requested);
        }
        Map<String, String> inherited = new HashMap<>();
        requested.forEach((key, value) -> {
            String topicKey = TOPIC_KEYS.get(key);
            if (topicKey != null && !topic.overrides().contains(topicKey)) {
                inherited.put(topicKey, value);
            }
        });
        return topic.with(inherited);
    }

    /** Returns the new retention limit for {@code key} if the topic would retain less than it does now. */
    public OptionalLong reducedLimit(ConfigView topic, String key) {
        long after = limit(applyTo(topic), key);
        return after < limit(topic, key) ? OptionalLong.of(after) : OptionalLong.empty();
    }

    private static long limit(ConfigView topic, String key) {
        long limit = topic.number(key, -1);
        return limit >= 0 && topic.list("cleanup.policy").contains("delete") ? limit : Long.MAX_VALUE;
    }
}
