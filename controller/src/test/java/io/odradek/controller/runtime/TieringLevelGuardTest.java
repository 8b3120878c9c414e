package io.odradek.controller.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.GatedFeature;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.SchemaValidationLevel;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.mirror.MirrorImage;
import io.odradek.raft.RaftStatus;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TieringLevelGuardTest {

    private static final ClusterImage ENABLED = ClusterImage.EMPTY.apply(1, 1, TieringRecords.enable(1));

    private final TieringLevelGuard guard = new TieringLevelGuard();

    @Test
    void earlierReleasesAreAdmittedOnlyAtLevel0() {
        assertTrue(guard.admits(2, 0));
        List<RaftStatus.Voter> voters = Stream.of(1, 2, 3)
                .map(id -> new RaftStatus.Voter(id, RaftStatus.Voter.NO_DIRECTORY, "h", 1))
                .toList();
        assertEquals(
                Map.of(1, OptionalInt.of(6), 2, OptionalInt.of(0), 3, OptionalInt.empty()), guard.levelsOf(voters, 1));
        guard.applied(ENABLED);
        assertFalse(guard.admits(2, 0));
        assertTrue(guard.admits(2, 1));
    }

    @Test
    void schemaValidationAlsoStopsEarlierReleases() {
        guard.applied(ClusterImage.EMPTY.apply(1, 1, List.of(ImageRecords.feature(SchemaValidationLevel.FEATURE, 1))));
        assertFalse(guard.admits(2, 0));
        assertFalse(guard.admits(2, 1));
        assertTrue(guard.admits(2, 2));
        assertTrue(guard.needsSnapshot());
        assertEquals(
                SchemaValidationLevel.FEATURE,
                guard.onSnapshot().getFirst().getRequiredFeature().getName());
    }

    @Test
    void mirroringStopsEveryEarlierRelease() {
        guard.applied(ENABLED.apply(2, 1, List.of(ImageRecords.feature(MirrorImage.FEATURE, 1))));
        assertFalse(guard.admits(2, 2));
        assertTrue(guard.admits(2, 3));
        assertEquals(
                MirrorImage.FEATURE,
                guard.onSnapshot().getFirst().getRequiredFeature().getName());
    }

    @Test
    void rackRulesStopTheReleaseThatIntroducedMirroring() {
        guard.applied(ENABLED.apply(2, 1, List.of(ImageRecords.feature(GatedFeature.RACK_RULES.feature(), 1))));
        assertFalse(guard.admits(2, 3));
        assertTrue(guard.admits(2, 4));
    }

    @Test
    void aSnapshotOfATieredClusterAlsoRequiresSchemaValidation() {
        guard.applied(ENABLED);
        guard.restored(guard.onSnapshot());
        guard.applied(ENABLED.apply(2, 1, List.of(ImageRecords.feature(SchemaValidationLevel.FEATURE, 1))));
        assertTrue(guard.needsSnapshot());
        assertEquals(
                SchemaValidationLevel.FEATURE,
                guard.onSnapshot().getFirst().getRequiredFeature().getName());
    }

    @Test
    void eachChangeOfTheLevelNeedsASnapshotAndOnlyThatOfLevel1StopsEarlierReleases() {
        assertFalse(guard.needsSnapshot());
        guard.applied(ENABLED);
        assertTrue(guard.needsSnapshot());
        List<MetadataRecord> marker = guard.onSnapshot();
        assertTrue(marker.getFirst().hasRequiredFeature());
        assertEquals(ENABLED, ENABLED.apply(1, 1, marker));
        assertFalse(guard.needsSnapshot());

        TieringLevelGuard restarted = new TieringLevelGuard();
        restarted.restored(marker);
        restarted.applied(ClusterImage.EMPTY);
        assertTrue(restarted.needsSnapshot());
        assertEquals(List.of(), restarted.onSnapshot());
    }

    @Test
    void peersBeyondThoseThatAreRecordedAreStillChecked() {
        guard.applied(ENABLED);
        for (int peer = 2; peer <= 10_240; peer++) {
            assertTrue(guard.admits(peer, 1));
        }
        assertFalse(guard.admits(10_240, 0));
        var last = new RaftStatus.Voter(10_240, RaftStatus.Voter.NO_DIRECTORY, "h", 1);
        assertEquals(Map.of(10_240, OptionalInt.empty()), guard.levelsOf(List.of(last), 1));
    }
}
