package io.odradek.tools.explain.facts;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The configuration of a topic or a broker.
 *
 * @param overrides the keys that a topic sets itself, where no broker's default counts; of a broker, those in its file
 */
public record ConfigFacts(Map<String, String> values, Set<String> overrides) {
    public static final ConfigFacts UNKNOWN = new ConfigFacts(Map.of(), Set.of());

    public ConfigFacts {
        values = Map.copyOf(values);
        overrides = Set.copyOf(overrides);
    }

    /** Empty where it is not known. */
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

    /** The items of a value with commas, in lower case. */
    public List<String> list(String key) {
        return Stream.of(text(key).toLowerCase(Locale.ROOT).split(","))
                .map(String::strip)
                .toList();
    }

    public ConfigFacts with(Map<String, String> changes) {
        Map<String, String> changed = new HashMap<>(values);
        changed.putAll(changes);
        return new ConfigFacts(changed, overrides);
    }
}
