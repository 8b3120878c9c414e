package io.odradek.broker.coordinator.group.shared;

/**
 * How soon a group's target assignment is made anew. That goes through all members, so in a large group it cannot be done
 * for each who joins: whoever comes during a pause has his part with a later heartbeat.
 */
public final class AssignmentThrottle {
    private static final int UNTHROTTLED_MEMBERS = 100;

    /** A second for 5,000, of which an assignment takes about a hundredth. */
    private static final int MEMBERS_PER_MS = 5;

    private AssignmentThrottle() {}

    /** Both times are the wall clock's, which may have been set back. */
    public static boolean allows(int members, long assignedMs, long nowMs) {
        return members <= UNTHROTTLED_MEMBERS || nowMs < assignedMs || nowMs - assignedMs >= members / MEMBERS_PER_MS;
    }
}
