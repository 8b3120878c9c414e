package io.odradek.broker.coordinator.group.shared;

import io.odradek.controller.image.config.GroupOwnKeys;
import java.util.List;

/** What the operator sets for streams groups, as {@code group.streams.*}; a group may have its own. */
public record StreamsSettings(
        GroupNumber sessionTimeout,
        GroupNumber heartbeatInterval,
        GroupNumber initialDelay,
        GroupNumber offsetInterval,
        GroupNumber standbys,
        GroupNumber warmups,
        long recoveryLag,
        List<String> tags,
        int maxSize,
        AssignmentInterval assignmentInterval) {
    public static final StreamsSettings DEFAULTS = new StreamsSettings(
            new GroupNumber(GroupOwnKeys.STREAMS_SESSION_MS.key(), 45_000),
            new GroupNumber(GroupOwnKeys.STREAMS_HEARTBEAT_MS.key(), 5_000),
            new GroupNumber(GroupOwnKeys.STREAMS_INITIAL_DELAY_MS, 0, 3_000, Integer.MAX_VALUE),
            new GroupNumber(GroupOwnKeys.STREAMS_OFFSET_INTERVAL_MS, 60_000),
            new GroupNumber(GroupOwnKeys.STREAMS_STANDBYS, 0, 0, 2),
            new GroupNumber(GroupOwnKeys.STREAMS_WARMUPS, 0, 2, 20),
            10_000,
            List.of(),
            Integer.MAX_VALUE,
            new AssignmentInterval(GroupOwnKeys.STREAMS_ASSIGNMENT_MS));
}
