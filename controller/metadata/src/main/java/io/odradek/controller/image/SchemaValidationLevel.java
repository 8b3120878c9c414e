package io.odradek.controller.image;

import java.util.UUID;

/**
 * The feature {@code schema.validation.version}. At level 1 topics can be validated, and every broker enforces that.
 *
 * <p>A broker declares its support in its incarnation id, because a controller of any release stores that id, while an
 * earlier one would drop a new field of the registration.
 */
public final class SchemaValidationLevel {
    public static final String FEATURE = "schema.validation.version";
    public static final int LEVEL = 1;

    /** Both UUID variant bits. Earlier releases generate the IETF variant, which has only the first. */
    private static final long SUPPORT_BITS = 3L << 62;

    private SchemaValidationLevel() {}

    /** Turns a random incarnation id into one that declares support. */
    public static UUID declaringSupport(UUID incarnation) {
        return new UUID(incarnation.getMostSignificantBits(), incarnation.getLeastSignificantBits() | SUPPORT_BITS);
    }

    public static boolean isSupportedBy(UUID incarnation) {
        return (incarnation.getLeastSignificantBits() & SUPPORT_BITS) == SUPPORT_BITS;
    }

    public static boolean isEnabled(ClusterImage image) {
        return image.features().getOrDefault(FEATURE, 0) >= LEVEL;
    }
}
