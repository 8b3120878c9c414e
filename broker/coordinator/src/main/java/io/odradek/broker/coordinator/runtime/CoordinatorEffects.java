package io.odradek.broker.coordinator.runtime;

import io.odradek.wire.coordinator.CoordinatorRecord;

/**
 * Collects the records and responses of one state machine step. The records are written in order as one atomic batch.
 * The responses are sent once everything up to and including this step is committed, so no client sees state that a new
 * leader might lack.
 *
 * <p>Only a step that no request has caused, and that has tens of megabytes of records, takes several batches. A new
 * leader may then have just the first of them.
 */
public interface CoordinatorEffects {
    void append(CoordinatorRecord record);

    <R> void reply(ReplyTo<R> to, R response);

    /** Reports a state change. Like a response, it is released only once the step is committed. */
    default void report(CoordinatorEvent event) {}

    /** These effects, with {@code principal} as the requester of the state changes. */
    default CoordinatorEffects onBehalfOf(String principal) {
        return new AttributedEffects(this, principal);
    }
}
