package io.odradek.controller.image;

/**
 * The feature {@code security.version}. Every cluster that this version begins or imports has level 1. A cluster that release 1
 * or 2 began has level 0 until its operator raises it, and keeps two behaviours of those releases: ACLs are not enforced without
 * {@code super.users}, and a controller listener with {@code ssl.client.auth=requested} accepts plaintext.
 */
public final class SecurityLevel {
    public static final String FEATURE = "security.version";

    public static final int STRICT = 1;

    /** The command that ends the legacy behaviours, for messages. */
    public static final String UPGRADE_COMMAND =
            "kafka-features.sh --bootstrap-server HOST:PORT upgrade --feature " + FEATURE + "=" + STRICT;

    private SecurityLevel() {}

    /** False while the level is unknown: the cluster id and the first feature levels are written in one batch. */
    public static boolean isLegacy(ClusterImage image) {
        return !image.clusterId().isEmpty() && image.features().getOrDefault(FEATURE, 0) < STRICT;
    }
}
