package io.odradek.broker.api;

import io.odradek.controller.image.FeatureLevels;
import java.util.List;

/** {@link FeatureLevels#SUPPORTED} in the form that ApiVersions returns. */
final class SupportedFeatures {
    private SupportedFeatures() {}

    record Range(String name, short min, short max) {}

    static final List<Range> SUPPORTED = FeatureLevels.SUPPORTED.entrySet().stream()
            .map(e -> new Range(
                    e.getKey(), (short) e.getValue().min(), (short) e.getValue().max()))
            .toList();
}
