package io.odradek.tools.transfer.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.control.inventory.EpochStart;
import io.odradek.wire.control.inventory.StoredReplica;
import io.odradek.wire.control.metadata.PartitionRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ReplicaReconciliationTest {

    /**
     * @param epochs pairs of leader epoch and start offset
     */
    private static StoredReplica log(long end, long watermark, int... epochs) {
        StoredReplica.Builder log = StoredReplica.newBuilder().setEndOffset(end).setHighWatermark(watermark);
        for (int i = 0; i < epochs.length; i += 2) {
            log.addEpochs(EpochStart.newBuilder().setEpoch(epochs[i]).setOffset(epochs[i + 1]));
        }
        return log.build();
    }

    private static List<Long> ends(List<Integer> inSync, StoredReplica first, StoredReplica second) {
        return List.copyOf(ReplicaReconciliation.of(
                        new TreeMap<>(Map.of(1, first, 2, second)),
                        PartitionRecord.newBuilder()
                                .addAllIsr(inSync)
                                .setLeaderEpoch(5)
                                .build())
                .ends()
                .values());
    }

    @Test
    void unreplicatedLaterEpochLosesToAnInSyncReplica() {
        assertEquals(List.of(90L, 100L), ends(List.of(2), log(120, 90, 0, 0, 1, 90), log(100, 90, 0, 0)));
    }

    @Test
    void unreplicatedEpochLosesToALaterLeaderWithoutRecords() {
        assertEquals(List.of(90L, 100L), ends(List.of(), log(120, 90, 0, 0, 1, 90), log(100, 90, 0, 0, 2, 100)));
    }

    @Test
    void inSyncReplicaThatLostCommittedRecordsIsNotPreferred() {
        assertEquals(List.of(100L, 50L), ends(List.of(2), log(100, 95, 0, 0, 1, 90), log(50, 40, 0, 0)));
    }

    @Test
    void recordsOnlyTheFormerLeaderHasAreKeptUnlessTheyDiverge() {
        assertEquals(List.of(120L, 100L), ends(List.of(2), log(120, 90, 0, 0), log(100, 100, 0, 0, 1, 100)));
    }

    @Test
    void logEmptiedByRetentionIsAheadOfALaggingOne() {
        assertEquals(
                List.of(50L, 100L),
                ends(
                        List.of(),
                        log(50, 50, 0, 0),
                        log(100, 100).toBuilder().setStartOffset(100).build()));
    }
}
