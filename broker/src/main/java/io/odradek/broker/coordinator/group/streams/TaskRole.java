package io.odradek.broker.coordinator.group.streams;

/** What a member does with a task. */
enum TaskRole {
    /** Processes its records. */
    ACTIVE,
    /** Keeps a copy of its state, in case the active one fails. */
    STANDBY,
    /** Builds up a copy of its state, in order to take it over. */
    WARMUP
}
