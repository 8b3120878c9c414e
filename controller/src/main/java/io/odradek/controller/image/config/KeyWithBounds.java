package io.odradek.controller.image.config;

import java.util.stream.Stream;

/** A broker key that gives groups a default, and the two that bound what a group may have instead. */
public record KeyWithBounds(ConfigKey<Integer> defaultKey, ConfigKey<Integer> min, ConfigKey<Integer> max) {
    /** @param prefix such as {@code group.share.}, behind which {@code min.} and {@code max.} stand */
    static KeyWithBounds of(String prefix, String name, int minValue, int defaultValue, int maxValue, String doc) {
        String groupKey = prefix.replaceFirst("^group\\.", "") + name;
        return new KeyWithBounds(
                ConfigKey.ofInt(prefix + name, defaultValue, 1, doc),
                ConfigKey.ofInt(prefix + "min." + name, minValue, 1, "The least " + groupKey + " that a group may have."),
                ConfigKey.ofInt(prefix + "max." + name, maxValue, 1, "The most " + groupKey + " that a group may have."));
    }

    /** @param type {@code consumer}, {@code share} or {@code streams} */
    static KeyWithBounds assignmentInterval(String type) {
        String prefix = "group." + type + ".";
        String name = "assignment.interval.ms";
        String bound = "The %s %s.%s that a group may have.";
        return new KeyWithBounds(
                ConfigKey.ofInt(
                                prefix + name,
                                0,
                                0,
                                "Minimum time between two target assignments of a " + type + " group.")
                        .dynamic(),
                ConfigKey.ofInt(prefix + "min." + name, 0, 0, bound.formatted("least", type, name)),
                ConfigKey.ofInt(prefix + "max." + name, 15_000, 0, bound.formatted("most", type, name)));
    }

    Stream<ConfigKey<?>> all() {
        return Stream.of(defaultKey, min, max);
    }
}
