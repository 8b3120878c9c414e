package io.odradek.broker.api;

import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.wire.api.ErrorCode;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Callback that passes a coordinator's response to a consumer, or builds an error response if the operation failed.
 * Thread-safe.
 *
 * @param errorResponse builds the response in which every part has the given error
 */
public record CoordinatorCallback<R>(Consumer<? super R> consumer, Function<ErrorCode, R> errorResponse)
        implements ReplyTo<R> {
    @Override
    public void send(R response) {
        consumer.accept(response);
    }

    @Override
    public void fail(ErrorCode error) {
        consumer.accept(errorResponse.apply(error));
    }
}
