package io.odradek.wire.upgrade;

import io.odradek.wire.api.ClusterLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * How a node declares the highest {@link ClusterLevel} that it supports, in forms that 0.5.0 accepts and stores. That release supports level 0.
 * The earlier ones support none, and cannot run beside this one.
 */
public final class ReleaseLevels {
    /** The level of a release before 0.5.0. */
    public static final int NO_LEVEL = -1;

    /** What to do about such a release. */
    public static final String HOW_TO_UPGRADE =
            "Only 0.5.0 can run beside this version: upgrade all nodes to 0.5.0 first, or stop them all before you upgrade.";

    private static final int RELEASE_OF_LEVEL_0 = 6;

    /** What a controller of this release sends. */
    public static final int OF_CONTROLLER = RELEASE_OF_LEVEL_0 + ClusterLevel.LATEST;

    private static final String NAME_OF_LEVEL_0 = "ICEBERG_TABLES";
    private static final String NAME_OF_LEVEL_1 = "LEVEL_1";

    /** What a broker of this release registers with. A node of 0.5.0 looks for each of the other names. */
    public static final List<String> OF_BROKER = List.of(
            "SECURITY_LEVEL",
            "DELETED_TOPICS",
            "SCHEMA_VALIDATION",
            "APPEND_SCHEMAS",
            "MIRRORING",
            "STORAGE_LEVEL_1",
            "WITNESS",
            "RACK_RULES",
            "TOPIC_OWNERS",
            NAME_OF_LEVEL_0,
            NAME_OF_LEVEL_1);

    private ReleaseLevels() {}

    public static int levelOfController(int release) {
        return Math.max(NO_LEVEL, release - RELEASE_OF_LEVEL_0);
    }

    public static int levelOfBroker(List<String> features) {
        if (features.contains(NAME_OF_LEVEL_1)) {
            return 1;
        }
        return features.contains(NAME_OF_LEVEL_0) ? 0 : NO_LEVEL;
    }

    /** Says why a node that supports {@code level} cannot join a cluster at a higher one. */
    public static String refusal(int level, int required) {
        return level == NO_LEVEL
                ? "it runs 0.4.0 or earlier. " + HOW_TO_UPGRADE
                : "its release does not support %s=%d, which cannot be lowered. Upgrade it."
                        .formatted(ClusterLevel.FEATURE, required);
    }

    /** An id of UUID version 8. For any other, 0.5.0 expects a guessable broker token. */
    public static UUID incarnationId(UUID random) {
        return new UUID((random.getMostSignificantBits() & ~0xf000L) | 0x8000L, random.getLeastSignificantBits());
    }

    /** What to do before a rolling upgrade of a cluster that describes these features. */
    public static Optional<String> upgradeWarning(Set<String> supported, Map<String, Integer> finalized) {
        if (!supported.contains(RetiredFeatures.SECURITY)) {
            return Optional.empty();
        }
        if (!supported.contains(RetiredFeatures.STORAGE)) {
            return Optional.of("This cluster runs 0.4.0 or earlier. " + HOW_TO_UPGRADE);
        }
        if (!finalized.containsKey(RetiredFeatures.SECURITY)) {
            return Optional.of(
                    "This cluster is at security.version=0, whose exceptions from ACLs and TLS end with the upgrade, and whose controllers may then refuse to start. First review the ACLs, and raise it to 1 with kafka-features.sh.");
        }
        return Optional.of(
                        "This cluster is at mirror.version=1. Before the upgrade, raise it to 2 with kafka-features.sh.")
                .filter(_ -> finalized.getOrDefault(RetiredFeatures.MIRROR, 0) == 1);
    }
}
