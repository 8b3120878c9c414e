package io.odradek.tools.transfer.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

final class UncleanElectionCheckTest {

    private static int losses(String allowed, List<Integer> complete) {
        TransferFindings findings = new TransferFindings();
        UncleanElectionCheck.check(
                List.of(
                        MetadataRecordFactory.topic("t", Uuid.getDefaultInstance()),
                        MetadataRecord.newBuilder()
                                .setPartition(PartitionRecord.newBuilder()
                                        .addAllReplicas(List.of(1, 2))
                                        .addAllEligibleLeaderReplicas(complete))
                                .build(),
                        MetadataRecordFactory.config(
                                MetadataRecordFactory.TOPIC, "t", "unclean.leader.election.enable", allowed)),
                new Properties(),
                findings);
        return findings.losses().size();
    }

    @Test
    void uncleanElectionIsARiskOnlyIfAReplicaIsIncomplete() {
        assertEquals(1, losses("true", List.of(2)));
        assertEquals(0, losses("true", List.of(1, 2)));
        assertEquals(0, losses("false", List.of(2)));
    }
}
