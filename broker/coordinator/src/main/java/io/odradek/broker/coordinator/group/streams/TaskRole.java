package io.odradek.broker.coordinator.group.streams;

/** The role in which a member holds a stream task. */
enum TaskRole {
    /** Processes its records. */
    ACTIVE,
    /** Keeps a copy of its state, in case the active one fails. */
    STANDBY,
    /** Builds up a copy of its state, in order to take it over. */
    WARMUP
}
