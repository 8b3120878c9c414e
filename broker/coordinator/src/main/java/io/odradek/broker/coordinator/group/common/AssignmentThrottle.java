package io.odradek.broker.coordinator.group.common;

/**
 * Limits how often the target assignment of a large group is recomputed. The computation visits all members, so it
 * cannot run for each one that joins; a member that joins in between gets its partitions with a later heartbeat.
 */
public final class AssignmentThrottle {
    private static final int UNTHROTTLED_MEMBERS = 100;

    /** 1 s for 5,000 members, of which the computation takes about 1 %. */
    private static final int MEMBERS_PER_MS = 5;

    private AssignmentThrottle() {}

    /** Both times are wall-clock times, which may move backwards. */
    public static boolean allows(int members, long assignedMs, long nowMs) {
        return members <= UNTHROTTLED_MEMBERS || nowMs < assignedMs || nowMs - assignedMs >= members / MEMBERS_PER_MS;
    }
}
