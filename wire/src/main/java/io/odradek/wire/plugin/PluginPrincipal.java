package io.odradek.wire.plugin;

import org.jspecify.annotations.Nullable;

/**
 * A client's identity.
 *
 * @param type such as {@code User}
 * @param original the object that a principal builder returned, or null. Keep it with the connection: an authorizer from the
 *     same vendor casts it to its own subclass, to read groups or a token.
 */
public record PluginPrincipal(
        String type, String name, @Nullable Object original) {

    /** Parses the form {@code User:anna}. */
    public static PluginPrincipal of(String principal, @Nullable Object original) {
        int colon = principal.indexOf(':');
        return new PluginPrincipal(
                principal.substring(0, Math.max(colon, 0)), principal.substring(colon + 1), original);
    }

    /** The form {@code User:anna}. */
    @Override
    public String toString() {
        return type + ":" + name;
    }
}
