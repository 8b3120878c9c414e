package io.odradek.config.key;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The definition of a config of a topic, a group or another resource.
 *
 * @param key its name, type and rule
 * @param synonyms the broker keys that supply its default, in order of precedence
 */
public record ResourceKey<T>(ConfigKey<T> key, List<Synonym> synonyms) {

    /** A broker key that supplies a default, in a unit {@code factor} times as large. */
    public record Synonym(ConfigKey<?> key, long factor) {
        /** Converts a value of the broker key to this config's unit; an invalid value is returned unconverted. */
        public String convert(String text) {
            if (key.problem(text).isPresent()) {
                return ConfigText.trim(text);
            }
            if (factor == 1) {
                return key.normalize(text);
            }
            long value = Long.parseLong(key.normalize(text));
            // Negative values mean "unlimited" in any unit.
            return Long.toString(value < 0 ? value : Math.multiplyExact(value, factor));
        }
    }

    public String name() {
        return key.name();
    }

    /** The name under which its default is described. */
    public String defaultName() {
        return synonyms.isEmpty() ? key.name() : synonyms.getFirst().key().name();
    }

    /** A config with the same definition as one broker key, which supplies its default. */
    public static <T> ResourceKey<T> withSynonym(String name, ConfigKey<T> broker) {
        return new ResourceKey<>(broker.named(name), List.of(new Synonym(broker, 1)));
    }

    /** A config without a broker key. */
    public static <T> ResourceKey<T> withoutSynonym(ConfigKey<T> key) {
        return new ResourceKey<>(key, List.of());
    }

    /** Keys without synonyms, sorted by name. */
    public static Map<String, ResourceKey<?>> byName(ConfigKey<?>... keys) {
        Map<String, ResourceKey<?>> all = new TreeMap<>();
        for (ConfigKey<?> key : keys) {
            all.put(key.name(), withoutSynonym(key));
        }
        return Collections.unmodifiableMap(all);
    }
}
