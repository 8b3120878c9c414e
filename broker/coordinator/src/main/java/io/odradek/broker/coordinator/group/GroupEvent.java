package io.odradek.broker.coordinator.group;

/** Group events that the broker counts for metrics. They are not counted while a log is replayed. */
public enum GroupEvent {
    /** An offset was committed for one partition. */
    OFFSET_COMMITTED,
    /** A classic group started a new generation with at least one member. */
    CLASSIC_REBALANCE,
    /** A consumer group (KIP-848) got a new group epoch. */
    CONSUMER_REBALANCE
}
