package io.odradek.broker.coordinator.runtime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import org.junit.jupiter.api.Test;

final class ConcerningChangesTest {
    private static boolean concerns(ConfigResource resource, String key) {
        ClusterImage changed = new ImageBuilder(ClusterImage.EMPTY)
                .replay(ImageRecords.config(resource, key, "50000"))
                .build(1, 1);
        return ConcerningChanges.in(ImageDelta.between(ClusterImage.EMPTY, changed));
    }

    @Test
    void ofAllConfigsOnlyThoseOfGroupsAndBrokersConcernACoordinator() {
        assertTrue(concerns(ConfigResource.group("readers"), "consumer.session.timeout.ms"));
        assertFalse(concerns(ConfigResource.topic("orders"), "retention.ms"));
        assertTrue(concerns(ConfigResource.broker(1), "group.consumer.assignment.interval.ms"));
    }
}
