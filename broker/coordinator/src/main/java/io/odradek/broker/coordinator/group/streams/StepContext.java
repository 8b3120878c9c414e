package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.coordinator.CoordinatorRecord;

/** The metadata, time and effects of one coordinator step. Each record is replayed as it is appended. */
record StepContext(ClusterImage image, StepTime now, CoordinatorEffects out) {
    void append(CoordinatorRecord record) {
        out.append(record);
    }

    GroupEvents events(StreamsGroup group) {
        return new GroupEvents(group.groupId(), out);
    }

    long deadlineAfter(long delayMs) {
        return now.monotonicMs() + delayMs;
    }
}
