package io.odradek.controller.image;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A Kafka principal, such as {@code User:anna}. */
public record Principal(String type, String name) {
    public static final String USER = "User";

    /** Parses {@code type:name}, splitting at the first colon. */
    public static Principal of(String text) {
        int colon = text.indexOf(':');
        return new Principal(text.substring(0, Math.max(colon, 0)), text.substring(colon + 1));
    }

    /** The principal in a request's fields; empty if the name is null or empty. */
    public static Optional<Principal> named(@Nullable String type, @Nullable String name) {
        return name == null || name.isEmpty()
                ? Optional.empty()
                : Optional.of(new Principal(type == null ? "" : type, name));
    }

    @Override
    public String toString() {
        return type + ":" + name;
    }
}
