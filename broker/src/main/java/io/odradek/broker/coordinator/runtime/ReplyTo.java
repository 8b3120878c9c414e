package io.odradek.broker.coordinator.runtime;

import io.odradek.wire.api.ErrorCode;
import java.util.function.Consumer;

/**
 * Where the one answer to a request goes. A state machine keeps it as long as it likes and hands it
 * back through {@link CoordinatorEffects#reply}; only the shell calls its methods, exactly one of them, once.
 */
public interface ReplyTo<R> {
    void send(R response);

    /** There is no answer: the coordinator moved, or what the answer rests on was not committed. */
    void fail(ErrorCode error);

    /**
     * Whether nobody gives up on it: what is sent there is an order, to be carried out whenever what it
     * rests on is committed.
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
