package io.odradek.tools.state;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The configuration of a topic or a broker.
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
