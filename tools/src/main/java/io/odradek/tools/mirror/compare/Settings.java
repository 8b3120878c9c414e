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
 * @param own the keys that were set for this topic
 */
public record Settings(Map<String, String> values, Set<String> own) {
    /** These decide what is kept, so they count also where they come from the brokers. */
    private static final Set<String> VITAL = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "delete.retention.ms",
            "min.compaction.lag.ms",
            "message.timestamp.type",
            "min.insync.replicas");

    private static final String LARGEST = "max.message.bytes";

    /** What would have to be set on the target. */
    public SortedMap<String, String> lackingIn(Settings target, Set<String> ignored) {
        var lacking = new TreeMap<String, String>();
        values.forEach((key, value) -> {
            String other = target.values.get(key);
            boolean matters = own.contains(key)
                    || target.own.contains(key)
                    || VITAL.contains(key)
                    || (key.equals(LARGEST) && target.number(key) < number(key));
            // Throttles name brokers of their own cluster.
            if (matters
                    && other != null
                    && !items(value).equals(items(other))
                    && !ignored.contains(key)
                    && !key.endsWith(".throttled.replicas")) {
                lacking.put(key, value);
            }
        });
        return lacking;
    }

    /** Keys that were set on one side, and that the other does not have. */
    public List<String> withoutCounterpartIn(Settings target) {
        return Stream.concat(own.stream(), target.own.stream())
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
