package io.odradek.tools.transfer.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class MirrorExportTest {
    private static final UUID ID = new UUID(1, 2);

    private static List<MetadataRecord> metadata(MirrorPhase phase) {
        MetadataRecord.Builder topic = MetadataRecord.newBuilder();
        topic.getTopicBuilder().setName("orders").setTopicId(MetadataRecordFactory.id(ID));
        MetadataRecord.Builder state = MetadataRecord.newBuilder();
        state.getMirrorBuilder()
                .getTopicBuilder()
                .setTopicId(MetadataRecordFactory.id(ID))
                .getValueBuilder()
                .setMirror("old")
                .setPhase(phase);
        return List.of(topic.build(), state.build());
    }

    @Test
    void refusesATopicThatHasNotStopped() {
        MirrorExport.requireStoppedTopics(metadata(MirrorPhase.STOPPED));
        for (MirrorPhase phase : List.of(MirrorPhase.MIRRORING, MirrorPhase.PAUSED, MirrorPhase.SEALING)) {
            var refusal =
                    assertThrows(CommandException.class, () -> MirrorExport.requireStoppedTopics(metadata(phase)));
            assertTrue(String.valueOf(refusal.getMessage()).contains(": orders."), refusal::toString);
        }
    }

    @Test
    void dropsTheMirrorsAndTheirFeature() {
        MetadataRecord.Builder mirror = MetadataRecord.newBuilder();
        mirror.getMirrorBuilder()
                .getDefinitionBuilder()
                .setName("old")
                .getValueBuilder()
                .setSourceClusterId("a");
        var findings = new TransferFindings();
        MirrorExport.report(
                List.of(mirror.build(), metadata(MirrorPhase.STOPPED).getLast()), findings);
        assertTrue(MetadataRecordFactory.isOwn(mirror.build()));
        assertEquals(1, findings.skipped().size());
        for (String name : List.of(
                "mirror.version",
                "rack.rules.version",
                "iceberg.version",
                "security.version",
                "storage.version",
                "odradek.version")) {
            MetadataRecord.Builder feature = MetadataRecord.newBuilder();
            feature.getFeatureBuilder().setName(name).setLevel(1);
            assertTrue(OdradekOnlyConfigs.isOwnFeature(feature.build()), name);
        }
    }
}
