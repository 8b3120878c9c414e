package io.odradek.controller.image.config;

import java.util.stream.Stream;

/** A broker key that gives groups a default, and the two that bound what a group may have instead. */
public record KeyWithBounds(ConfigKey<Integer> usual, ConfigKey<Integer> min, ConfigKey<Integer> max) {
    /** @param prefix such as {@code group.share.}, behind which {@code min.} and {@code max.} stand */
    static KeyWithBounds of(String prefix, String name, int least, int usual, int most, String doc) {
        String own = prefix.replaceFirst("^group\\.", "") + name;
        return new KeyWithBounds(
                ConfigKey.ofInt(prefix + name, usual, 1, doc),
                ConfigKey.ofInt(prefix + "min." + name, least, 1, "The least " + own + " that a group may have."),
                ConfigKey.ofInt(prefix + "max." + name, most, 1, "The most " + own + " that a group may have."));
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
        return Stream.of(usual, min, max);
    }
}
