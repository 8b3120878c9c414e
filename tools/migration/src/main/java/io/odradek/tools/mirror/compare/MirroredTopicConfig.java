package io.odradek.tools.mirror.compare;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A topic's configuration on the source or on the target of a mirror.
 *
 * @param values all effective values
 * @param overrides the keys that are overridden for this topic
 */
public record MirroredTopicConfig(Map<String, String> values, Set<String> overrides) {
    /** These keys decide which records are retained, so they are compared even if inherited from broker defaults. */
    private static final Set<String> RETENTION_KEYS = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "delete.retention.ms",
            "min.compaction.lag.ms",
            "message.timestamp.type",
            "min.insync.replicas");

    private static final String MAX_MESSAGE_BYTES = "max.message.bytes";

    /** The configs that would have to be set on the target. */
    public SortedMap<String, String> changesFor(MirroredTopicConfig target, Set<String> ignored) {
        var changes = new TreeMap<String, String>();
        values.forEach((key, value) -> {
            String other = target.values.get(key);
            boolean matters = overrides.contains(key)
                    || target.overrides.contains(key)
                    || RETENTION_KEYS.contains(key)
                    || (key.equals(MAX_MESSAGE_BYTES) && target.number(key) < number(key));
            // Throttle lists refer to brokers of their own cluster.
            if (matters
                    && other != null
                    && !items(value).equals(items(other))
                    && !ignored.contains(key)
                    && !key.endsWith(".throttled.replicas")) {
                changes.put(key, value);
            }
        });
        return changes;
    }

    /** The keys that are overridden on one side and unknown to the other. */
    public List<String> withoutCounterpartIn(MirroredTopicConfig target) {
        return Stream.concat(overrides.stream(), target.overrides.stream())
                .filter(key -> !values.containsKey(key) || !target.values.containsKey(key))
                .sorted()
                .toList();
    }

    long number(String key) {
        return Long.parseLong(values.getOrDefault(key, "-1").strip());
    }

    private static Set<String> items(String value) {
        return Arrays.stream(value.split(",")).map(String::strip).collect(Collectors.toSet());
    }
}
