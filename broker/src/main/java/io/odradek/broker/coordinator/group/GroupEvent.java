package io.odradek.broker.coordinator.group;

/** What a broker counts of its groups as it happens, and not when a log is loaded. */
public enum GroupEvent {
    /** Of one partition. */
    OFFSET_COMMITTED,
    /** A classic group gets a new generation with members. */
    CLASSIC_REBALANCE,
    /** A group of KIP-848 gets a new epoch. */
    CONSUMER_REBALANCE
}
