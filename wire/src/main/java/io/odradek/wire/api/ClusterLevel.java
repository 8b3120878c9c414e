package io.odradek.wire.api;

import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;

/**
 * The feature {@code odradek.version}, which decides what the nodes may write. A new cluster has the latest level. An upgraded one keeps its
 * level, and can be rolled back, until the operator raises it. It cannot be lowered.
 */
public final class ClusterLevel {
    public static final String FEATURE = "odradek.version";
    public static final int LATEST = 1;

    private ClusterLevel() {}

    /** The level in a snapshot of the metadata. */
    public static int of(List<MetadataRecord> snapshot) {
        return snapshot.stream()
                .map(MetadataRecord::getFeature)
                .filter(feature -> feature.getName().equals(FEATURE))
                .mapToInt(feature -> feature.getLevel())
                .max()
                .orElse(0);
    }
}
