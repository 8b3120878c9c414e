package io.odradek.controller.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.SecurityLevel;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;

/**
 * Tracks the {@link SecurityLevel} of a controller from the moment its log is opened. The committed image alone would not do:
 * it is empty until a leader is elected, and the level decides which peers may vote. A controller without a
 * log has level 1. Thread-safe: one writer, and volatile state.
 */
final class SecurityLevelTracker {
    private volatile boolean legacy;

    /** The batch on disk that set the level; images before it are out of date. */
    private long decidedAtIndex;

    boolean isLegacy() {
        return legacy;
    }

    /** Processes the next batch on disk at startup; returns whether a later batch could change the level. */
    boolean inspect(long index, List<MetadataRecord> records) {
        if (records.stream().anyMatch(SecurityLevelTracker::isStrict)) {
            legacy = false;
            decidedAtIndex = index;
            return false;
        }
        if (records.stream().anyMatch(MetadataRecord::hasCluster)) {
            legacy = true;
            decidedAtIndex = index;
        }
        return legacy || decidedAtIndex == 0;
    }

    void applied(ClusterImage image) {
        if (image.offset() >= decidedAtIndex) {
            legacy = SecurityLevel.isLegacy(image);
        }
    }

    private static boolean isStrict(MetadataRecord record) {
        return record.getFeature().getName().equals(SecurityLevel.FEATURE)
                && record.getFeature().getLevel() >= SecurityLevel.STRICT;
    }
}
