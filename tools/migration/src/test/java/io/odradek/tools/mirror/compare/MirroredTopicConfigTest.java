package io.odradek.tools.mirror.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MirroredTopicConfigTest {
    @Test
    void overridesAndRetentionConfigsMustMatch() {
        var source = new MirroredTopicConfig(
                Map.of(
                        "retention.ms",
                        "-1",
                        "segment.ms",
                        "1",
                        "flush.ms",
                        "1",
                        "max.message.bytes",
                        "100",
                        "cleanup.policy",
                        "compact, delete",
                        "message.format.version",
                        "2.8"),
                Set.of("segment.ms", "message.format.version"));
        var target = new MirroredTopicConfig(
                Map.of(
                        "retention.ms",
                        "7",
                        "segment.ms",
                        "2",
                        "flush.ms",
                        "2",
                        "max.message.bytes",
                        "200",
                        "cleanup.policy",
                        "delete,compact"),
                Set.of());
        assertEquals(Map.of("retention.ms", "-1", "segment.ms", "1"), source.changesFor(target, Set.of()));
        assertEquals(
                Map.of("max.message.bytes", "200", "segment.ms", "2"),
                target.changesFor(source, Set.of("retention.ms")));
        assertEquals(List.of("message.format.version"), source.withoutCounterpartIn(target));
        assertEquals(new ComparisonCriteria(5, true, Long.MAX_VALUE, false), ComparisonCriteria.of(source, 5, false));
        assertEquals(7, ComparisonCriteria.of(target, 5, false).retentionMs());
    }
}
