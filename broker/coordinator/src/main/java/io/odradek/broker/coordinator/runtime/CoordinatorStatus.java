package io.odradek.broker.coordinator.runtime;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of one coordinator partition, for monitoring.
 *
 * @param loadNanos how long it took to load, if it is active
 * @param value the value read from its state machine, if it is active; includes uncommitted state
 */
public record CoordinatorStatus<R>(
        State state, long loadNanos, @Nullable R value) {
    public enum State {
        LOADING,
        ACTIVE,
        FAILED
    }
}
