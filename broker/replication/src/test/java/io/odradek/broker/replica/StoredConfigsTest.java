package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.partition.CleanerSettings;
import io.odradek.config.BrokerKeys;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker tolerates any config value that another release wrote into the metadata log. */
final class StoredConfigsTest {
    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "0",
            "-1",
            "-2",
            " 1",
            "500\u0001",
            "2147483648",
            "9223372036854775807",
            "9223372036854775808",
            "1e400",
            "NaN",
            "\uff17",
            "true",
            "gzip",
            "delete,,compact",
            "*",
            "1:2,3",
            "99999999999:1",
            "a\u0000b\u202ec",
            "x".repeat(40_000));

    @Test
    void noStoredValueStopsABroker() {
        long seed = Seeds.first();
        SplittableRandom random = new SplittableRandom(seed);
        TopicConfigs configs = TopicConfigs.ofBroker(Map.of("log.roll.hours", "1"), 1);
        List<String> keys = new ArrayList<>(TopicKeys.all().keySet());
        keys.addAll(BrokerKeys.all().keySet());
        keys.add("from.the.future");
        for (int run = 0; run < 3_000; run++) {
            ClusterImage image = ClusterImage.EMPTY;
            List<String> stored = new ArrayList<>();
            for (ConfigResource resource :
                    List.of(ConfigResource.topic("t"), ConfigResource.broker(1), ConfigResource.brokerDefault())) {
                for (int i = 0; i < 20; i++) {
                    String key = keys.get(random.nextInt(keys.size()));
                    String text = TEXTS.get(random.nextInt(TEXTS.size()));
                    stored.add(resource + " " + key + "='" + text + "'");
                    image = image.apply(image.offset() + 1, 1, List.of(ImageRecords.config(resource, key, text)));
                }
            }
            try {
                TopicSettings settings = new TopicSettings.Source(configs).of(image, "t");
                assertTrue(settings.log().segmentBytes() > 0);
                assertTrue(settings.isrRequirement().minReplicas() > 0);
                assertTrue(CleanerSettings.of(configs, image).threads() >= 0);
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + stored, e);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "segment.ms, 1, 604800000",
        "cleanup.policy, compact, 604800000",
        "delivery.time.max.ms, 5, 5",
        "delivery.time.max.ms, 0, 9223372036854775807",
        "retention.ms, -1, 9223372036854775807"
    })
    void onlyATopicThatDeletesLimitsDeliveryTimes(String key, String value, long limitMs) {
        ClusterImage image =
                ClusterImage.EMPTY.apply(1, 1, List.of(ImageRecords.config(ConfigResource.topic("t"), key, value)));
        TopicSettings settings = new TopicSettings.Source(TopicConfigs.ofBroker(Map.of(), 1)).of(image, "t");
        assertEquals(limitMs, settings.log().rules().deliveryDelayMaxMs());
    }

    @Test
    void aSizeLimitAloneLimitsDeliveryTimes() {
        var configs = TopicConfigs.ofBroker(Map.of("log.retention.ms", "-1", "log.retention.bytes", "1000000"), 1);
        assertEquals(
                604_800_000,
                new TopicSettings.Source(configs)
                        .of(ClusterImage.EMPTY, "t")
                        .log()
                        .rules()
                        .deliveryDelayMaxMs());
    }

    @Test
    void invalidValueFallsBackToTheNextSourceUnlessThatCouldDeleteRecords() {
        TopicConfigs configs = TopicConfigs.ofBroker(Map.of(), 1);
        ClusterImage image = ClusterImage.EMPTY.apply(
                1,
                1,
                List.of(
                        ImageRecords.config(ConfigResource.topic("t"), "segment.ms", "500\u0001"),
                        ImageRecords.config(ConfigResource.topic("t"), "segment.bytes", "large"),
                        ImageRecords.config(ConfigResource.brokerDefault(), "log.segment.bytes", "7000000"),
                        ImageRecords.config(ConfigResource.topic("t"), "retention.ms", "soon"),
                        ImageRecords.config(ConfigResource.brokerDefault(), "log.retention.ms", "7000")));
        TopicSettings settings = new TopicSettings.Source(configs).of(image, "t");
        assertEquals(500, settings.log().segmentMs());
        assertEquals(7_000_000, settings.log().segmentBytes());
        assertEquals(-1, settings.retention().maxAgeMs());
    }
}
