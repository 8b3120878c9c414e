package io.odradek.broker.coordinator.runtime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import org.junit.jupiter.api.Test;

final class CoordinatorMetadataFilterTest {
    private static boolean isRelevant(ConfigResource resource, String key) {
        ClusterImage changed = new ImageBuilder(ClusterImage.EMPTY)
                .replay(ImageRecords.config(resource, key, "50000"))
                .build(1, 1);
        return CoordinatorMetadataFilter.isRelevant(ImageDelta.between(ClusterImage.EMPTY, changed));
    }

    @Test
    void onlyGroupAndBrokerConfigsAffectACoordinator() {
        assertTrue(isRelevant(ConfigResource.group("readers"), "consumer.session.timeout.ms"));
        assertFalse(isRelevant(ConfigResource.topic("orders"), "retention.ms"));
        assertTrue(isRelevant(ConfigResource.broker(1), "group.consumer.assignment.interval.ms"));
    }
}
