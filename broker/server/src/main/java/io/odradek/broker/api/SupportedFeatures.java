package io.odradek.broker.api;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.controller.image.SchemaValidationLevel;
import io.odradek.controller.image.TieringImage;
import java.util.List;

/** {@link FeatureLevels#SUPPORTED} in the form that ApiVersions returns. */
final class SupportedFeatures {
    private SupportedFeatures() {}

    record Range(String name, short min, short max) {}

    private static final List<Range> ALL = FeatureLevels.SUPPORTED.entrySet().stream()
            .map(e -> new Range(
                    e.getKey(), (short) e.getValue().min(), (short) e.getValue().max()))
            .toList();

    /** Tiered storage is listed only if some broker has an object store, and schema validation only while it is on. */
    static List<Range> of(ClusterImage image) {
        boolean tiering = FeatureLevels.hasTieredStorage(image)
                || !image.tiering().supportingBrokers().isEmpty();
        boolean validation = SchemaValidationLevel.isEnabled(image);
        return ALL.stream()
                .filter(range -> tiering || !range.name().equals(TieringImage.FEATURE))
                .filter(range -> validation || !range.name().equals(SchemaValidationLevel.FEATURE))
                .toList();
    }
}
