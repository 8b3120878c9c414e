package io.odradek.broker.coordinator.runtime;

import io.odradek.wire.api.ErrorCode;
import java.util.function.Consumer;

/**
 * The destination of the single response to a coordinator request. A state machine may hold it indefinitely and passes
 * it to {@link CoordinatorEffects#reply}. Only the runtime calls its methods: exactly one of them, once.
 */
public interface ReplyTo<R> {
    void send(R response);

    /** Fails the request: the coordinator moved, or the records that the response depends on were not committed. */
    void fail(ErrorCode error);

    /**
     * Whether the reply is exempt from the timeout, because it is a command that must run whenever its records are
     * committed.
     */
    default boolean neverTimesOut() {
        return false;
    }

    static <R> ReplyTo<R> of(Consumer<? super R> sent, Consumer<ErrorCode> failed) {
        return new ReplyTo<>() {
            @Override
            public void send(R response) {
                sent.accept(response);
            }

            @Override
            public void fail(ErrorCode error) {
                failed.accept(error);
            }
        };
    }
}
