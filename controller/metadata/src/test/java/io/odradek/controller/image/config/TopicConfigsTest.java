package io.odradek.controller.image.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.odradek.config.NetKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TopicConfigsTest {
    private static ClusterImage with(ClusterImage image, ConfigResource r, String k, String v) {
        return image.apply(image.offset() + 1, 1, List.of(ImageRecords.config(r, k, v)));
    }

    @Test
    void theMostSpecificValueWins() {
        TopicConfigs configs = TopicConfigs.ofBroker(Map.of("log.segment.bytes", "2000000"), 1);
        ClusterImage image = ClusterImage.EMPTY;
        assertEquals(2_000_000, configs.effective(image, "t", TopicKeys.SEGMENT_BYTES));
        image = with(image, ConfigResource.brokerDefault(), "log.segment.bytes", "3000000");
        assertEquals(3_000_000, configs.effective(image, "t", TopicKeys.SEGMENT_BYTES));
        image = with(image, ConfigResource.broker(2), "log.segment.bytes", "9000000");
        image = with(image, ConfigResource.broker(1), "log.segment.bytes", "4000000");
        assertEquals(4_000_000, configs.effective(image, "t", TopicKeys.SEGMENT_BYTES));
        image = with(image, ConfigResource.topic("t"), "segment.bytes", " 5000000 ");
        assertEquals(5_000_000, configs.effective(image, "t", TopicKeys.SEGMENT_BYTES));
        assertEquals(4_000_000, configs.effective(image, "u", TopicKeys.SEGMENT_BYTES));
        assertEquals(
                List.of(
                        ConfigSource.TOPIC,
                        ConfigSource.DYNAMIC_BROKER,
                        ConfigSource.DYNAMIC_DEFAULT_BROKER,
                        ConfigSource.STATIC_BROKER,
                        ConfigSource.DEFAULT),
                configs.candidates(image, ConfigResource.topic("t"), TopicKeys.SEGMENT_BYTES).stream()
                        .map(TopicConfigs.Candidate::source)
                        .toList());
    }

    @Test
    void hoursAndMinutesBecomeMilliseconds() {
        TopicConfigs hours = TopicConfigs.ofBroker(Map.of("log.retention.hours", "2"), 1);
        assertEquals(7_200_000L, hours.effective(ClusterImage.EMPTY, "t", TopicKeys.RETENTION_MS));
        TopicConfigs both = TopicConfigs.ofBroker(
                Map.of(
                        "log.retention.hours", "2",
                        "log.retention.minutes", "1"),
                1);
        assertEquals(60_000L, both.effective(ClusterImage.EMPTY, "t", TopicKeys.RETENTION_MS));
        TopicConfigs forever = TopicConfigs.ofBroker(Map.of("log.retention.hours", "-1"), 1);
        assertEquals(-1L, forever.effective(ClusterImage.EMPTY, "t", TopicKeys.RETENTION_MS));
    }

    @Test
    void anInvalidValueCountsAsAbsentAndIsReported() {
        TopicConfigs configs = TopicConfigs.ofBroker(Map.of("log.roll.hours", "0"), 1);
        ClusterImage image = with(ClusterImage.EMPTY, ConfigResource.topic("t"), "segment.ms", "soon");
        assertEquals(604_800_000L, configs.effective(image, "t", TopicKeys.SEGMENT_MS));
        assertEquals(
                List.of(false, false, true),
                configs.candidates(image, ConfigResource.topic("t"), TopicKeys.SEGMENT_MS).stream()
                        .map(TopicConfigs.Candidate::usable)
                        .toList());
        image = with(image, ConfigResource.brokerDefault(), "log.roll.ms", "5");
        assertEquals(5L, configs.effective(image, "t", TopicKeys.SEGMENT_MS));
    }

    @Test
    void anInvalidValueNeverLetsAnotherDeleteRecords() {
        TopicConfigs configs = TopicConfigs.ofBroker(Map.of("log.retention.bytes", "1000"), 1);
        ClusterImage image = with(ClusterImage.EMPTY, ConfigResource.brokerDefault(), "log.retention.ms", "2y");
        for (String key :
                List.of("retention.bytes", "cleanup.policy", "delete.retention.ms", "min.compaction.lag.ms")) {
            image = with(image, ConfigResource.topic("t"), key, "of a later version");
        }
        assertEquals(-1L, configs.effective(image, "t", TopicKeys.RETENTION_MS));
        assertEquals(-1L, configs.effective(image, "t", TopicKeys.RETENTION_BYTES));
        assertEquals(List.of(), configs.effective(image, "t", TopicKeys.CLEANUP_POLICY));
        assertEquals(Long.MAX_VALUE, configs.effective(image, "t", TopicKeys.DELETE_RETENTION_MS));
        assertEquals(Long.MAX_VALUE, configs.effective(image, "t", TopicKeys.COMPACTION_LAG_MIN_MS));
        image = with(image, ConfigResource.topic("t"), "retention.ms", "5");
        assertEquals(5L, configs.effective(image, "t", TopicKeys.RETENTION_MS));
    }

    @Test
    void dynamicValuesApplyOnlyToDynamicKeys() {
        TopicConfigs configs = TopicConfigs.ofBroker(Map.of("num.io.threads", "3"), 1);
        ClusterImage image = ClusterImage.EMPTY;
        assertEquals(3, configs.ofThisBroker(image, NetKeys.IO_THREADS));
        image = with(image, ConfigResource.brokerDefault(), "num.io.threads", "4");
        assertEquals(4, configs.ofThisBroker(image, NetKeys.IO_THREADS));
        image = with(image, ConfigResource.broker(1), "num.io.threads", "many");
        assertEquals(4, configs.ofThisBroker(image, NetKeys.IO_THREADS));
        image = with(image, ConfigResource.broker(1), "num.partitions", "9");
        assertEquals(1, configs.ofThisBroker(image, ReplicationKeys.NUM_PARTITIONS));
    }

    @Test
    void everyTopicConfigHasADefaultThatParses() {
        TopicConfigs configs = TopicConfigs.ofBroker(Map.of(), 1);
        assertFalse(TopicKeys.all().isEmpty());
        for (ResourceKey<?> key : TopicKeys.all().values()) {
            if (!key.key().is(ConfigKey.Trait.INTERNAL)) {
                assertNotNull(configs.effective(ClusterImage.EMPTY, "t", key), key.name());
            }
        }
    }
}
