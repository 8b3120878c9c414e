package io.odradek.broker.api;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.FeatureLevels;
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

    private static final List<Range> WITHOUT_TIERING = ALL.stream()
            .filter(range -> !range.name().equals(TieringImage.FEATURE))
            .toList();

    /** Tiered storage is listed only if some broker has an object store. */
    static List<Range> of(ClusterImage image) {
        return FeatureLevels.hasTieredStorage(image)
                        || !image.tiering().supportingBrokers().isEmpty()
                ? ALL
                : WITHOUT_TIERING;
    }
}
