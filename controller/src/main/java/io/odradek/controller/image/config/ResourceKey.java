package io.odradek.controller.image.config;

import java.util.List;

/**
 * A config of a topic, a group or another resource.
 *
 * @param key its own name, type and rule
 * @param synonyms the broker keys that give its default, the most telling first
 */
public record ResourceKey<T>(ConfigKey<T> key, List<Synonym> synonyms) {

    /** A broker key in a unit that is {@code factor} times as large. */
    public record Synonym(ConfigKey<?> key, long factor) {
        /** A value of the broker key in this config's unit; as it is where that has none. */
        String convert(String text) {
            if (key.problem(text).isPresent()) {
                return ConfigText.trim(text);
            }
            if (factor == 1) {
                return key.normalize(text);
            }
            long value = Long.parseLong(key.normalize(text));
            // Negative values mean "without limit", in any unit.
            return Long.toString(value < 0 ? value : Math.multiplyExact(value, factor));
        }
    }

    public String name() {
        return key.name();
    }

    /** Under which name its default is shown. */
    String defaultName() {
        return synonyms.isEmpty() ? key.name() : synonyms.getFirst().key().name();
    }

    /** A config that means what one broker key means. */
    static <T> ResourceKey<T> withSynonym(String name, ConfigKey<T> broker) {
        return new ResourceKey<>(broker.named(name), List.of(new Synonym(broker, 1)));
    }

    /** A config without a broker key. */
    static <T> ResourceKey<T> withoutSynonym(ConfigKey<T> key) {
        return new ResourceKey<>(key, List.of());
    }
}
