package io.odradek.wire.compat;

import io.odradek.wire.api.BrokerFeature;
import java.util.UUID;

/**
 * Release 3 declares its features in bits of its incarnation id, because a controller of any release stores that id. Its nodes look
 * nowhere else, so later brokers set the same bits.
 */
public final class IncarnationIds {
    /** Releases 1 and 2 generate UUIDs of version 4, and of the IETF variant, which has only the first variant bit. */
    private static final int EARLIER_VERSION = 4;

    private static final long VERSION = 8;
    private static final long VARIANT_BITS = 3L << 62;

    private IncarnationIds() {}

    public static UUID of(UUID random) {
        return new UUID(
                (random.getMostSignificantBits() & ~0xf000L) | (VERSION << 12),
                random.getLeastSignificantBits() | VARIANT_BITS);
    }

    public static boolean declares(UUID incarnation, BrokerFeature feature) {
        return switch (feature) {
            case SECURITY_LEVEL, DELETED_TOPICS -> incarnation.version() != EARLIER_VERSION;
            case SCHEMA_VALIDATION -> (incarnation.getLeastSignificantBits() & VARIANT_BITS) == VARIANT_BITS;
            default -> false;
        };
    }

    /** Whether the broker has the guessable client id of releases 1 and 2. */
    static boolean hasPlainClientId(UUID incarnation) {
        return incarnation.version() != VERSION;
    }
}
