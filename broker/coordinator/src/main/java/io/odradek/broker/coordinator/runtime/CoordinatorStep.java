package io.odradek.broker.coordinator.runtime;

/**
 * One request to a coordinator's state machine.
 *
 * @param <S> the state machine
 * @param <R> the response
 */
@FunctionalInterface
public interface CoordinatorStep<S, R> {
    void run(S state, ReplyTo<R> to, StepTime now, CoordinatorEffects out);
}
