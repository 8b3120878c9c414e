package io.odradek.controller.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.MetadataHistory;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.wire.control.raft.AppendRequest;
import io.odradek.wire.control.raft.RaftEnvelope;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class HistoryGuardTest {
    private final HistoryGuard guard = new HistoryGuard();

    private static RaftEnvelope.Builder append(long previousIndex) {
        return RaftEnvelope.newBuilder()
                .setAppendRequest(AppendRequest.newBuilder().setPreviousIndex(previousIndex));
    }

    @Test
    void aFirstBatchThatMayNotBeCommittedCanBeReplaced() {
        guard.inspect(3, List.of(MetadataRecords.cluster("c"), MetadataHistory.record(new UUID(1, 1))), false);
        assertTrue(guard.admits(append(0).setHistoryId("other").build()));
        guard.inspect(5, List.of(MetadataRecords.unfenced(1, 4)), false);
        assertFalse(guard.admits(append(0).setHistoryId("other").build()));
    }

    @Test
    void aLogOfAnEarlierReleaseIsProtected() {
        guard.inspect(9, List.of(MetadataRecords.cluster("c")), true);
        assertEquals(MetadataHistory.LEGACY, guard.id());
        assertFalse(guard.admits(append(9).setHistoryId("other").build()));
        assertTrue(guard.admits(append(0).setHistoryId(MetadataHistory.LEGACY).build()));
    }

    @Test
    void aControllerThatARecoveryReplacedStopsFollowingItsOwnHistory() {
        guard.inspect(9, List.of(MetadataRecords.cluster("c"), MetadataHistory.record("recovery-1-a")), true);
        assertFalse(guard.admits(append(9).setHistoryId("legacy").build()));
        assertFalse(guard.admits(append(9).setHistoryId("recovery-1-b").build()));
        assertTrue(guard.admits(append(9).setHistoryId("recovery-1-a").build()));

        assertFalse(guard.admits(append(9).setHistoryId("recovery-2-c").build()));
        assertFalse(guard.admits(append(9).setHistoryId("recovery-1-a").build()));
    }

    @Test
    void aLeaderWithoutAHistoryCannotWriteBelowWhatIsCommitted() {
        guard.inspect(9, List.of(MetadataRecords.cluster("c")), true);
        assertFalse(guard.admits(append(8).setHistoryId("").build()));
        assertTrue(guard.admits(append(9).setHistoryId("").build()));
    }
}
