package io.odradek.tools.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * The configuration of a topic or a broker, as DescribeConfigs reports it. Keys without a value are omitted.
 *
 * @param overrides for a topic, the keys that override the broker defaults; for a broker, the keys set in its
 *     properties file
 */
public record ConfigView(Map<String, String> values, Set<String> overrides) {
    public static final ConfigView UNKNOWN = new ConfigView(Map.of(), Set.of());

    public ConfigView {
        values = Map.copyOf(values);
        overrides = Set.copyOf(overrides);
    }

    /** Keeps only the keys that pass {@code keys}, which bounds the memory for many topics. */
    public static ConfigView ofTopic(Config config, Predicate<String> keys) {
        return of(config, ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, keys);
    }

    public static ConfigView ofBroker(Config config) {
        return of(config, ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG, _ -> true);
    }

    private static ConfigView of(Config config, ConfigEntry.ConfigSource overrideSource, Predicate<String> keys) {
        Map<String, String> values = new HashMap<>();
        Set<String> overrides = new HashSet<>();
        for (ConfigEntry entry : config.entries()) {
            if (entry.value() != null && keys.test(entry.name())) {
                values.put(entry.name(), entry.value());
                if (entry.source() == overrideSource) {
                    overrides.add(entry.name());
                }
            }
        }
        return new ConfigView(values, overrides);
    }

    /** Returns an empty string if the value is unknown. */
    public String text(String key) {
        return values.getOrDefault(key, "").strip();
    }

    public long number(String key, long fallback) {
        try {
            return Long.parseLong(text(key));
        } catch (NumberFormatException e) {
            return fallback;
        }
    }

    /** Returns the items of a comma-separated value, in lower case. */
    public List<String> list(String key) {
        return Stream.of(text(key).toLowerCase(Locale.ROOT).split(","))
                .map(String::strip)
                .toList();
    }

    public ConfigView with(Map<String, String> changes) {
        Map<String, String> changed = new HashMap<>(values);
        changed.putAll(changes);
        return new ConfigView(changed, overrides);
    }
}
