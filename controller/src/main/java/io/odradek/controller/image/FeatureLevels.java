package io.odradek.controller.image;

import java.util.Map;
import java.util.TreeMap;

/** The cluster features (KIP-584) this version takes part in, and their levels. */
public final class FeatureLevels {
    private FeatureLevels() {}

    public record Range(int min, int max) {}

    public static final Map<String, Range> SUPPORTED = new TreeMap<>(Map.of(
            "metadata.version", new Range(7, 33),
            // 0: the voters are configured; 1: they are in the log (KIP-853).
            "kraft.version", new Range(0, 1),
            "group.version", new Range(0, 1),
            // 1: share groups (KIP-932); 2: their dead letters, too (KIP-1191).
            "share.version", new Range(0, 2),
            // 1: streams groups (KIP-1071).
            "streams.version", new Range(0, 1),
            // 2: partitions join a transaction by being written to, and every end has a new epoch (KIP-890).
            "transaction.version", new Range(0, 2),
            "eligible.leader.replicas.version", new Range(0, 1),
            // Odradek's own: see SecurityLevel.
            "security.version", new Range(0, SecurityLevel.STRICT)));

    public static boolean consumerGroupsDisabled(ClusterImage image) {
        return isKnownToBeOff(image, "group.version");
    }

    public static boolean shareGroupsDisabled(ClusterImage image) {
        return isKnownToBeOff(image, "share.version");
    }

    public static boolean hasDeadLetters(ClusterImage image) {
        return image.features().getOrDefault("share.version", 0) >= 2;
    }

    public static boolean streamsGroupsDisabled(ClusterImage image) {
        return isKnownToBeOff(image, "streams.version");
    }

    /** Without metadata a broker leads and coordinates nothing, and says that: a client would not survive a refusal. */
    private static boolean isKnownToBeOff(ClusterImage image, String feature) {
        return image.offset() >= 0 && image.features().getOrDefault(feature, 0) < 1;
    }
}
