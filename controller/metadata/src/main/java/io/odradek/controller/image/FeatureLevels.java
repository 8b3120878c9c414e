package io.odradek.controller.image;

import io.odradek.wire.api.ClusterLevel;
import java.util.Map;
import java.util.TreeMap;

/** The cluster features (KIP-584) that this version supports, and their level ranges. */
public final class FeatureLevels {
    private FeatureLevels() {}

    public record Range(int min, int max) {}

    public static final Map<String, Range> SUPPORTED = new TreeMap<>(Map.ofEntries(
            Map.entry("metadata.version", new Range(7, 33)),
            // 0: static quorum; 1: dynamic quorum (KIP-853).
            Map.entry("kraft.version", new Range(0, 1)),
            Map.entry("group.version", new Range(0, 1)),
            // 1: share groups (KIP-932); 2: also dead-letter queues (KIP-1191).
            Map.entry("share.version", new Range(0, 2)),
            // 1: streams groups (KIP-1071).
            Map.entry("streams.version", new Range(0, 1)),
            // 2: a produce adds its partition to the transaction, and every commit or abort bumps the epoch (KIP-890).
            Map.entry("transaction.version", new Range(0, 2)),
            Map.entry("eligible.leader.replicas.version", new Range(0, 1)),
            // The other two are specific to Odradek.
            Map.entry(ClusterLevel.FEATURE, new Range(0, ClusterLevel.LATEST)),
            Map.entry(TieringImage.FEATURE, new Range(0, TieringImage.LEVEL))));

    public static boolean hasTieredStorage(ClusterImage image) {
        return image.features().getOrDefault(TieringImage.FEATURE, 0) >= TieringImage.LEVEL;
    }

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

    /**
     * False until metadata has loaded. Until then a broker returns not-leader and not-coordinator errors, which clients
     * retry; "unsupported" would be fatal to them.
     */
    private static boolean isKnownToBeOff(ClusterImage image, String feature) {
        return image.offset() >= 0 && image.features().getOrDefault(feature, 0) < 1;
    }
}
