package io.odradek.broker.api;

import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.wire.api.ErrorCode;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Takes a coordinator's answer, or makes one from what went wrong. Thread-safe.
 *
 * @param errorResponse the answer in which everything failed
 */
public record CoordinatorCallback<R>(Consumer<? super R> consumer, Function<ErrorCode, R> errorResponse) implements ReplyTo<R> {
    @Override
    public void send(R response) {
        consumer.accept(response);
    }

    @Override
    public void fail(ErrorCode error) {
        consumer.accept(errorResponse.apply(error));
    }
}
