package io.odradek.tools.transfer.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.id.KafkaUuid;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class MirrorExportTest {
    private static final UUID ID = new UUID(1, 2);

    private static MetadataRecord config(String resource, String key, String value) {
        return MetadataRecordFactory.config(MetadataRecordFactory.BROKER, resource, key, value);
    }

    private static List<MetadataRecord> metadata(MirrorPhase phase) {
        MetadataRecord.Builder topic = MetadataRecord.newBuilder();
        topic.getTopicBuilder().setName("orders").setTopicId(MetadataRecordFactory.id(ID));
        byte[] state = MirrorTopicRecord.newBuilder()
                .setMirror("old")
                .setPhase(phase)
                .build()
                .toByteArray();
        return List.of(
                topic.build(),
                config(
                        "mirror/topic/" + KafkaUuid.print(ID),
                        "topic",
                        Base64.getEncoder().encodeToString(state)));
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
        ConfigRecord other = config("", "log.retention.ms", "1").getConfig();
        var findings = new TransferFindings();
        List<ConfigRecord> settings = List.of(
                config("mirror/name/old", "mirror", "").getConfig(),
                config("mirror/name/old", "secrets", "").getConfig(),
                metadata(MirrorPhase.STOPPED).getLast().getConfig(),
                other);
        assertEquals(List.of(other), MirrorExport.without(settings, findings));
        assertEquals(1, findings.skipped().size());
        for (String name : List.of("mirror.version", "rack.rules.version", "iceberg.version")) {
            MetadataRecord.Builder feature = MetadataRecord.newBuilder();
            feature.getFeatureBuilder().setName(name).setLevel(1);
            assertTrue(TieredExport.isFeature(feature.build()), name);
        }
    }
}
