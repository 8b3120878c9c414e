package io.odradek.controller.image;

import io.odradek.controller.image.mirror.MirrorImage;
import java.util.Optional;
import java.util.stream.Stream;

/** A feature that excludes the nodes of earlier releases while it is at its level or above. In the order of their introduction. */
public enum GatedFeature {
    TIERED_STORAGE(TieringImage.FEATURE, ControllerLevel.TIERED_STORAGE, "tiered storage"),
    SCHEMA_VALIDATION(SchemaValidationLevel.FEATURE, ControllerLevel.SCHEMA_VALIDATION, "schema validation"),
    MIRRORING(MirrorImage.FEATURE, ControllerLevel.MIRRORING, "cluster mirrors"),
    RACK_RULES("rack.rules.version", ControllerLevel.RACK_RULES, "rack rules"),
    TOPIC_OWNERS(MirrorImage.FEATURE, 2, ControllerLevel.TOPIC_OWNERS, "topic owners"),
    ICEBERG_TABLES("iceberg.version", ControllerLevel.ICEBERG_TABLES, "Iceberg tables");

    private final String feature;
    private final int level;
    private final int controllerLevel;
    private final String description;

    GatedFeature(String feature, int controllerLevel, String description) {
        this(feature, 1, controllerLevel, description);
    }

    GatedFeature(String feature, int level, int controllerLevel, String description) {
        this.feature = feature;
        this.level = level;
        this.controllerLevel = controllerLevel;
        this.description = description;
    }

    /** The latest one that is enabled. A node that has it also has the earlier ones. */
    public static Optional<GatedFeature> required(ClusterImage image) {
        return Stream.of(values()).filter(each -> each.isEnabled(image)).reduce((_, later) -> later);
    }

    public boolean isEnabled(ClusterImage image) {
        return image.features().getOrDefault(feature, 0) >= level;
    }

    /** Its name in {@link ClusterImage#features}. */
    public String feature() {
        return feature;
    }

    public int level() {
        return level;
    }

    /** The lowest {@link ControllerLevel} that has it. */
    public int controllerLevel() {
        return controllerLevel;
    }

    public String description() {
        return description;
    }
}
