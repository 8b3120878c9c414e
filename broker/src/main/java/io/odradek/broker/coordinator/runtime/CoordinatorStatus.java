package io.odradek.broker.coordinator.runtime;

import org.jspecify.annotations.Nullable;

/**
 * One coordinator at one moment, for who watches.
 *
 * @param loadNanos how long it took to load, if it is active
 * @param value of its machine, if it is active; also what is not committed yet
 */
public record CoordinatorStatus<R>(
        State state, long loadNanos, @Nullable R value) {
    public enum State {
        LOADING,
        ACTIVE,
        FAILED
    }
}
