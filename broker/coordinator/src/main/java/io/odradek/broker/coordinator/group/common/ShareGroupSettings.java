package io.odradek.broker.coordinator.group.common;

import io.odradek.config.PerGroupKeys;
import io.odradek.config.ShareKeys;

/**
 * The membership settings of share groups.
 *
 * @param maxSize {@code group.share.max.size}
 */
public record ShareGroupSettings(
        BoundedGroupConfig sessionTimeoutMs,
        BoundedGroupConfig heartbeatIntervalMs,
        int maxSize,
        AssignmentInterval assignmentInterval) {
    public static final ShareGroupSettings DEFAULTS = new ShareGroupSettings(
            new BoundedGroupConfig(
                    PerGroupKeys.SHARE_SESSION_MS.key(),
                    ShareKeys.SESSION_MS.defaultKey().byDefault()),
            new BoundedGroupConfig(
                    PerGroupKeys.SHARE_HEARTBEAT_MS.key(),
                    ShareKeys.HEARTBEAT_MS.defaultKey().byDefault()),
            ShareKeys.MAX_SIZE.byDefault(),
            new AssignmentInterval(PerGroupKeys.SHARE_ASSIGNMENT_MS));
}
