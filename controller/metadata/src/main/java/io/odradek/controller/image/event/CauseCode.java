package io.odradek.controller.image.event;

import java.util.Locale;

/**
 * Why a state changed. The codes are stored in the metadata log and in the history, and scripts match them, so they
 * never change; docs/operate/logging.md describes each.
 */
public enum CauseCode {
    /** The batch was written by a release that stored no causes. */
    UNKNOWN,
    BOOTSTRAP,
    ADMIN_REQUEST,
    /** A broker's request on its own behalf, such as the creation of an internal topic. */
    BROKER_REQUEST,
    /** A client used a topic that did not exist. */
    AUTO_CREATION,
    EXPIRED,
    DISK_PRESSURE,
    QUORUM_RECOVERY,
    CONTROLLER_ELECTION,

    BROKER_STARTED,
    /** A new process registered before its predecessor was fenced. */
    BROKER_RESTARTED,
    BROKER_RETURNED,
    BROKER_UNREGISTERED,
    SESSION_CLOSED,
    HEARTBEAT_TIMEOUT,
    FENCE_REQUESTED,
    CONTROLLED_SHUTDOWN,
    DEMOTED_SLOW_DISK,
    DEMOTED_FULL_DISK,
    DEMOTED_UNREACHABLE,
    HEALTH_RESTORED,
    LOG_DIR_FAILURE,
    LOG_DIR_ASSIGNMENT,

    AUTO_PREFERRED_ELECTION,
    PREFERRED_ELECTION,
    RACK_RULES,
    UNCLEAN_ELECTION,
    LOG_COMPARISON,
    CORRUPT_REPLICA,
    LEADER_LACKS_RECORDS,
    REASSIGNMENT,
    /** A leader's AlterPartition request. Events refine it to one of the next two. */
    ISR_REQUEST,
    REPLICA_LAGGING,
    REPLICA_CAUGHT_UP,

    MEMBER_JOINED,
    /** A member of a classic group sent JoinGroup again. */
    MEMBER_REJOINED,
    MEMBER_LEFT,
    SESSION_TIMEOUT,
    REBALANCE_TIMEOUT,
    SUBSCRIPTION_CHANGED,
    /** The subscribed topics, the group's configs or a warm-up task require a new assignment. */
    ASSIGNMENT_OUTDATED,
    COORDINATOR_LOADED,
    TOPIC_DELETED,

    TRANSACTION_TIMEOUT,
    PRODUCER_FENCED,

    RETENTION_TIME,
    RETENTION_SIZE,
    DELETE_RECORDS,
    COORDINATOR_SNAPSHOT,
    LEADER_LOG_START,
    /** The source of a mirror topic has deleted these records. */
    SOURCE_LOG_START,
    MIRROR_REWIND,
    LOG_DIVERGED,
    REMOTE_LOG_END,
    REMOTE_LOG_REMOVED;

    private final String code = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** The stored form, such as {@code session-closed}. */
    public String code() {
        return code;
    }

    public Cause because(String detail) {
        return new Cause(code, detail, "");
    }
}
