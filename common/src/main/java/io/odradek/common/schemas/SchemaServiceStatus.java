package io.odradek.common.schemas;

import java.util.Optional;

/**
 * The state of the registry on one node, for metrics and health checks.
 *
 * @param problem why {@code _schemas} cannot be read at present; empty if it can
 * @param nextOffset the offset of {@code _schemas} up to which the node has read
 * @param versions including soft-deleted ones
 * @param memoryBytes the estimated heap of the stored schemas
 * @param skippedRecords the unreadable records since the node started
 * @param ambiguousIds the ids that stand for more than one schema
 */
public record SchemaServiceStatus(
        State state,
        String problem,
        long nextOffset,
        int subjects,
        int versions,
        long memoryBytes,
        long skippedRecords,
        int ambiguousIds) {
    /** Nothing has needed the registry yet. */
    public static final SchemaServiceStatus IDLE = new SchemaServiceStatus(State.IDLE, "", 0, 0, 0, 0, 0, 0);

    public static final SchemaServiceStatus STARTING = new SchemaServiceStatus(State.LOADING, "", 0, 0, 0, 0, 0, 0);

    public SchemaServiceStatus withProblem(String other) {
        return new SchemaServiceStatus(
                state, other, nextOffset, subjects, versions, memoryBytes, skippedRecords, ambiguousIds);
    }

    /** Empty if the registry works, or nothing has needed it. */
    public Optional<String> whyUnavailable() {
        if (!problem.isEmpty()) {
            return Optional.of(problem);
        }
        return state == State.LOADING ? Optional.of("it is still loading _schemas") : Optional.empty();
    }

    public enum State {
        IDLE,
        LOADING,
        LOADED
    }
}
