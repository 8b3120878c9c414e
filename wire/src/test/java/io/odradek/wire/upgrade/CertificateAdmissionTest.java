package io.odradek.wire.upgrade;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.control.metadata.ClusterRecord;
import io.odradek.wire.control.metadata.FeatureRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CertificateAdmissionTest {
    private static final MetadataRecord CLUSTER = MetadataRecord.newBuilder()
            .setCluster(ClusterRecord.newBuilder().setClusterId("a"))
            .build();

    private final CertificateAdmission admission = new CertificateAdmission();

    private static MetadataRecord feature(String name) {
        return MetadataRecord.newBuilder()
                .setFeature(FeatureRecord.newBuilder().setName(name).setLevel(1))
                .build();
    }

    @Test
    void aControllerWithoutAClusterHasAdmittedNobody() {
        assertTrue(admission.inspect(List.of()));
        assertFalse(admission.wasNarrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"security.version", "odradek.version"})
    void admissionWasNarrowUntilALevelWasRaised(String name) {
        assertTrue(admission.inspect(List.of(CLUSTER, feature("group.version"))));
        assertTrue(admission.wasNarrow());
        assertFalse(admission.inspect(List.of(feature(name))));
        assertFalse(admission.inspect(List.of(CLUSTER)));
        assertFalse(admission.wasNarrow());
    }
}
