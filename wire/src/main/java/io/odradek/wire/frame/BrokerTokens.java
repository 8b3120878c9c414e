package io.odradek.wire.frame;

import io.odradek.wire.message.RequestHeader;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The secret by which a broker's requests differ from a client's. It is derived from the incarnation id, which only nodes know. */
public final class BrokerTokens {
    private static final UUID NONE = new UUID(0, 0);

    private BrokerTokens() {}

    public static UUID of(UUID incarnation) {
        return UUID.nameUUIDFromBytes(incarnation.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Null for a request that does not claim to be a broker's. */
    public static @Nullable UUID of(RequestHeader header) {
        return header.brokerToken().equals(NONE) ? null : header.brokerToken();
    }
}
