package io.odradek.broker.net.handler;

import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.Response;
import java.util.function.UnaryOperator;

/** A responder that intercepts the response and delegates everything else to another responder. */
public interface DelegatingResponder extends Responder {
    Responder delegate();

    @Override
    default void worksOn(Shard shard) {
        delegate().worksOn(shard);
    }

    @Override
    default boolean isAwaited() {
        return delegate().isAwaited();
    }

    @Override
    default void recordsTaken() {
        delegate().recordsTaken();
    }

    @Override
    default void pause(int milliseconds) {
        delegate().pause(milliseconds);
    }

    @Override
    default void disconnectAfter(int milliseconds) {
        delegate().disconnectAfter(milliseconds);
    }

    @Override
    default int repeats() {
        return delegate().repeats();
    }

    @Override
    default void close(String reason) {
        delegate().close(reason);
    }

    /** Passes on the response as {@code change} returns it. */
    static Responder mapping(Responder responder, UnaryOperator<Response> change) {
        return new DelegatingResponder() {
            @Override
            public Responder delegate() {
                return responder;
            }

            @Override
            public void reply(Response response) {
                responder.reply(change.apply(response));
            }

            @Override
            public void noReply() {
                responder.noReply();
            }
        };
    }
}
