package io.odradek.controller.image;

/**
 * The feature {@code security.version}. Every cluster that this version creates or imports has level 1. A cluster
 * created by release 1 or 2 has level 0 until the operator upgrades it. Its ACLs were not enforced, so any client may
 * have written them, and its controllers therefore admit nobody by an ACL or a trusted certificate alone.
 */
public final class SecurityLevel {
    public static final String FEATURE = "security.version";

    public static final int STRICT = 1;

    private SecurityLevel() {}

    /** False while the level is unknown: the cluster id and the first feature levels are written in one batch. */
    public static boolean isLegacy(ClusterImage image) {
        return !image.clusterId().isEmpty() && image.features().getOrDefault(FEATURE, 0) < STRICT;
    }
}
