package io.odradek.tools.explain.facts;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * A change of configuration that was validated and not made.
 *
 * @param keys those of the wanted keys that the cluster knows
 * @param refusal what the cluster has against it; null for nothing, or where it did not answer
 */
public record ProposedConfigChange(
        ConfigResource resource,
        Map<String, String> requested,
        Map<String, KeyInfo> keys,
        boolean accepted,
        @Nullable String refusal) {

    /** The brokers' defaults whose consequences are worked out, and the topics' keys behind them. */
    public static final Map<String, String> TOPIC_KEYS = Map.of(
            "log.retention.ms", "retention.ms",
            "log.retention.bytes", "retention.bytes",
            "log.cleanup.policy", "cleanup.policy",
            "message.max.bytes", "max.message.bytes",
            "min.insync.replicas", "min.insync.replicas",
            "unclean.leader.election.enable", "unclean.leader.election.enable");

    /** A key as it is now. */
    public record KeyInfo(String value, boolean readOnly, boolean secret, String documentation) {}

    public ProposedConfigChange {
        requested = Collections.unmodifiableMap(new TreeMap<>(requested));
        keys = Map.copyOf(keys);
    }

    public boolean concernsTopics() {
        return resource.type() == ConfigResource.Type.TOPIC
                || requested.keySet().stream().anyMatch(TOPIC_KEYS::containsKey);
    }

    /** The settings that a topic would have. */
    public ConfigFacts applyTo(ConfigFacts topic) {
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

    /** The limit by {@code key}, where a topic would keep less than it does. */
    public OptionalLong reducedLimit(ConfigFacts topic, String key) {
        long after = limit(applyTo(topic), key);
        return after < limit(topic, key) ? OptionalLong.of(after) : OptionalLong.empty();
    }

    private static long limit(ConfigFacts topic, String key) {
        long limit = topic.number(key, -1);
        return limit >= 0 && topic.list("cleanup.policy").contains("delete") ? limit : Long.MAX_VALUE;
    }
}
