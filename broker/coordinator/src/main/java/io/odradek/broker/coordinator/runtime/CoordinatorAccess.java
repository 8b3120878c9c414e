package io.odradek.broker.coordinator.runtime;

/** What a request may do to a coordinator's state. */
public enum CoordinatorAccess {
    /** Only reads, and is served as long as this broker is the leader. */
    READ,
    /** May append, and is rejected while too few replicas are in sync to commit. */
    WRITE
}
