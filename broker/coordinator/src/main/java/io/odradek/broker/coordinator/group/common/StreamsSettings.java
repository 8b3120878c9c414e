package io.odradek.broker.coordinator.group.common;

import io.odradek.config.PerGroupKeys;
import java.util.List;

/** The {@code group.streams.*} settings; a group may override them. */
public record StreamsSettings(
        BoundedGroupConfig sessionTimeout,
        BoundedGroupConfig heartbeatInterval,
        BoundedGroupConfig initialDelay,
        BoundedGroupConfig offsetInterval,
        BoundedGroupConfig standbys,
        BoundedGroupConfig warmups,
        long recoveryLag,
        List<String> tags,
        int maxSize,
        AssignmentInterval assignmentInterval) {
    public static final StreamsSettings DEFAULTS = new StreamsSettings(
            new BoundedGroupConfig(PerGroupKeys.STREAMS_SESSION_MS.key(), 45_000),
            new BoundedGroupConfig(PerGroupKeys.STREAMS_HEARTBEAT_MS.key(), 5_000),
            new BoundedGroupConfig(PerGroupKeys.STREAMS_INITIAL_DELAY_MS, 0, 3_000, Integer.MAX_VALUE),
            new BoundedGroupConfig(PerGroupKeys.STREAMS_OFFSET_INTERVAL_MS, 60_000),
            new BoundedGroupConfig(PerGroupKeys.STREAMS_STANDBYS, 0, 0, 2),
            new BoundedGroupConfig(PerGroupKeys.STREAMS_WARMUPS, 0, 2, 20),
            10_000,
            List.of(),
            Integer.MAX_VALUE,
            new AssignmentInterval(PerGroupKeys.STREAMS_ASSIGNMENT_MS));
}
