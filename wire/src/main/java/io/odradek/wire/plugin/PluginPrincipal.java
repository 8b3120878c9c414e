package io.odradek.wire.plugin;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client's identity.
 *
 * @param type such as {@code User}
 * @param original what a principal builder returned, as an {@link Original}, or null. Keep it with the connection: an authorizer from the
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

    /** The principal of a forwarded request, with the bytes of {@link #serialized} on the forwarding broker. */
    public static PluginPrincipal forwarded(String principal, ByteBuffer serialized) {
        return of(principal, serialized.hasRemaining() ? new Original(null, serialized) : null);
    }

    /** What the builder's {@code KafkaPrincipalSerde} made of the principal; empty without a builder. Does not block. */
    public ByteBuffer serialized() {
        return original instanceof Original built ? built.serialized().duplicate() : ByteBuffer.allocate(0);
    }

    /**
     * @param principal the builder's {@code KafkaPrincipal}; null in a forwarded request
     */
    public record Original(@Nullable Object principal, ByteBuffer serialized) {
        /** A principal can hold a token. */
        @Override
        public String toString() {
            return "Original";
        }
    }

    /** The form {@code User:anna}. */
    @Override
    public String toString() {
        return type + ":" + name;
    }
}
