package io.odradek.controller.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.raft.RaftStatus;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PeerLevelsTest {
    private static final ClusterImage FINALIZED =
            ClusterImage.EMPTY.apply(1, 1, List.of(ImageRecords.feature(ClusterLevel.FEATURE, 1)));

    private final PeerLevels guard = new PeerLevels();

    @Test
    void thePreviousReleaseIsAdmittedUntilTheUpgradeIsFinalizedAndAnOlderOneNever() {
        int previous = ReleaseLevels.levelOfController(6);
        assertFalse(guard.admits(2, ReleaseLevels.levelOfController(3)));
        assertTrue(guard.admits(2, previous));
        List<RaftStatus.Voter> voters = Stream.of(1, 2, 3)
                .map(id -> new RaftStatus.Voter(id, RaftStatus.Voter.NO_DIRECTORY, "h", 1))
                .toList();
        assertEquals(
                Map.of(1, OptionalInt.of(1), 2, OptionalInt.of(0), 3, OptionalInt.empty()), guard.levelsOf(voters, 1));
        guard.applied(FINALIZED);
        assertFalse(guard.admits(2, previous));
        assertTrue(guard.admits(2, ReleaseLevels.levelOfController(ReleaseLevels.OF_CONTROLLER)));
    }

    @Test
    void peersBeyondThoseThatAreRecordedAreStillChecked() {
        guard.applied(FINALIZED);
        for (int peer = 2; peer <= 10_240; peer++) {
            assertTrue(guard.admits(peer, 1));
        }
        assertFalse(guard.admits(10_240, 0));
        var last = new RaftStatus.Voter(10_240, RaftStatus.Voter.NO_DIRECTORY, "h", 1);
        assertEquals(Map.of(10_240, OptionalInt.empty()), guard.levelsOf(List.of(last), 1));
    }
}
