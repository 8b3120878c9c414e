package io.odradek.tools.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.PropertyArguments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class MirrorSettingsTest {
    private static final String IDENTITY =
            "replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy";

    @Test
    void oldBrokersGetGzipInPlaceOfZstd() {
        var file = new Properties();
        file.putAll(Map.of("A.producer.compression.type", "zstd ", "B.producer.compression.type", "lz4"));
        assertEquals(
                Map.of("A.producer.compression.type", "gzip", "B.producer.compression.type", "lz4"),
                new MirrorSettings(file).withoutZstd().file());
    }

    @Test
    void replicationLoopWithIdenticalNamesIsRejected() {
        assertTrue(settings(IDENTITY, "B->A.enabled=true", "B->A.topics=.*")
                .validationError()
                .orElseThrow()
                .contains("forever"));
        assertEquals(
                Optional.empty(),
                settings(IDENTITY, "B->A.enabled=true", "A->B.topics=a", "B->A.topics=b")
                        .validationError());
        assertEquals(Optional.empty(), settings("B->A.enabled=true").validationError());
    }

    @Test
    void missingSettingsAreReported() {
        assertTrue(settings("clusters=A,B,C").validationError().orElseThrow().startsWith("C.bootstrap.servers"));
        assertTrue(settings("A->B.enabled=no").warnings().getFirst().contains("A->B.enabled = true"));
        assertTrue(settings().warnings().getFirst().contains("A.consumer.isolation.level"));
        assertEquals(
                List.of(), settings("A.consumer.isolation.level=read_committed").warnings());
    }

    @Test
    void aClustersOwnSettingsWinOverSharedOnes() {
        var settings = settings("security.protocol=SSL", "B.security.protocol=SASL_SSL");
        assertEquals("SSL", settings.client("A").getProperty("security.protocol"));
        assertEquals("SASL_SSL", settings.client("B").getProperty("security.protocol"));
    }

    @Test
    void mirrorMakerGetsAsciiAndTheUsersOwnExclusions() throws IOException {
        var lines = settings("A.ssl.key.password=ü", "config.properties.exclude=x")
                .text()
                .lines()
                .toList();
        assertTrue(
                lines.containsAll(
                        List.of("A.ssl.key.password=\\u00FC", "config.properties.exclude=x", "A->B.enabled=True")),
                lines::toString);
    }

    private static MirrorSettings settings(String... more) {
        var lines = new ArrayList<>(
                List.of("clusters=A, B", "A.bootstrap.servers=a:1", "B.bootstrap.servers=b:1", "A->B.enabled=True "));
        lines.addAll(List.of(more));
        return new MirrorSettings(PropertyArguments.parse(lines));
    }
}
