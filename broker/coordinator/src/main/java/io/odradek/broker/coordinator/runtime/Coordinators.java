package io.odradek.broker.coordinator.runtime;

import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.function.Consumer;

/**
 * The interface through which request handlers reach the coordinators of one kind. Thread-safe.
 *
 * @param <S> the state machine
 */
public interface Coordinators<S> {
    /**
     * Runs a step on the coordinator that owns {@code id}, such as a group id. Fails {@code to} with
     * COORDINATOR_NOT_AVAILABLE while the topic is missing, unwritable or unreadable, COORDINATOR_LOAD_IN_PROGRESS
     * while it is loading, and NOT_COORDINATOR if it is on another broker.
     *
     * @param to completed on any event loop
     */
    <R> void submit(String id, CoordinatorAccess access, CoordinatorStep<? super S, R> step, ReplyTo<R> to);

    /**
     * Like {@link #submit}, but within a producer's transaction: the step's records take effect when that commits. Also
     * fails {@code to} with any error that prevents the producer from writing.
     */
    <R> void submitTransactional(
            TransactionalWriter writer, String id, CoordinatorStep<? super S, R> step, ReplyTo<R> to);

    /**
     * Runs a step on every coordinator of this broker.
     *
     * @param done called on any event loop
     */
    <R> void submitToAll(
            CoordinatorAccess access, CoordinatorStep<? super S, R> step, Consumer<CombinedResult<R>> done);

    /**
     * The responses of all coordinators of this broker.
     *
     * @param error that of a coordinator that failed; {@code NONE} if none did
     */
    record CombinedResult<R>(List<R> responses, ErrorCode error) {}
}
