package io.odradek.broker.coordinator.group.shared;

import io.odradek.controller.image.config.GroupOwnKeys;
import io.odradek.controller.image.config.ShareKeys;

/**
 * What the operator sets for the members of share groups.
 *
 * @param maxSize {@code group.share.max.size}
 */
public record ShareGroupSettings(
        GroupNumber sessionTimeoutMs,
        GroupNumber heartbeatIntervalMs,
        int maxSize,
        AssignmentInterval assignmentInterval) {
    public static final ShareGroupSettings DEFAULTS = new ShareGroupSettings(
            new GroupNumber(
                    GroupOwnKeys.SHARE_SESSION_MS.key(),
                    ShareKeys.SESSION_MS.usual().byDefault()),
            new GroupNumber(
                    GroupOwnKeys.SHARE_HEARTBEAT_MS.key(),
                    ShareKeys.HEARTBEAT_MS.usual().byDefault()),
            ShareKeys.MAX_SIZE.byDefault(),
            new AssignmentInterval(GroupOwnKeys.SHARE_ASSIGNMENT_MS));
}
