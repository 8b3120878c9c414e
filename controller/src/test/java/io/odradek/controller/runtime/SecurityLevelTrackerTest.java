package io.odradek.controller.runtime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.SecurityLevel;
import io.odradek.wire.control.metadata.ClusterRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SecurityLevelTrackerTest {
    private static final MetadataRecord CLUSTER = MetadataRecord.newBuilder()
            .setCluster(ClusterRecord.newBuilder().setClusterId("cluster"))
            .build();
    private static final MetadataRecord STRICT = ImageRecords.feature(SecurityLevel.FEATURE, 1);

    private final SecurityLevelTracker tracker = new SecurityLevelTracker();

    @Test
    void aBlankControllerIsStrictUntilItLearnsOtherwise() {
        assertFalse(tracker.isLegacy());
        tracker.applied(ClusterImage.EMPTY.apply(1, 1, List.of(CLUSTER)));
        assertTrue(tracker.isLegacy());
    }

    @Test
    void theLogOfANewClusterIsStrictFromItsFirstBatch() {
        assertFalse(tracker.inspect(1, List.of(CLUSTER, STRICT)));
        assertFalse(tracker.isLegacy());
    }

    @Test
    void aLegacyLogIsKnownBeforeAnythingIsCommittedAndUntilTheLevelIsRaised() {
        assertTrue(tracker.inspect(1, List.of(CLUSTER)));
        assertTrue(tracker.isLegacy());
        tracker.applied(ClusterImage.EMPTY.apply(9, 1, List.of(CLUSTER, STRICT)));
        assertFalse(tracker.isLegacy());
    }

    @Test
    void replayingTheBatchesBeforeARaiseDoesNotMakeTheControllerLenient() {
        assertTrue(tracker.inspect(1, List.of(CLUSTER)));
        assertFalse(tracker.inspect(9, List.of(STRICT)));
        tracker.applied(ClusterImage.EMPTY.apply(1, 1, List.of(CLUSTER)));
        assertFalse(tracker.isLegacy());
    }
}
