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
 * A topic's settings on one side.
 *
 * @param values all that are in effect
 * @param overrides the keys that were set for this topic
 */
public record MirroredTopicConfig(Map<String, String> values, Set<String> overrides) {
    /** These decide what is kept, so they count also where they come from the brokers. */
    private static final Set<String> RETENTION_KEYS = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "delete.retention.ms",
            "min.compaction.lag.ms",
            "message.timestamp.type",
            "min.insync.replicas");

    private static final String MAX_MESSAGE_BYTES = "max.message.bytes";

    /** What would have to be set on the target. */
    public SortedMap<String, String> changesFor(MirroredTopicConfig target, Set<String> ignored) {
        var changes = new TreeMap<String, String>();
        values.forEach((key, value) -> {
            String other = target.values.get(key);
            boolean matters = overrides.contains(key)
                    || target.overrides.contains(key)
                    || RETENTION_KEYS.contains(key)
                    || (key.equals(MAX_MESSAGE_BYTES) && target.number(key) < number(key));
            // Throttles name brokers of their own cluster.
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

    /** Keys that were set on one side, and that the other does not have. */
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
