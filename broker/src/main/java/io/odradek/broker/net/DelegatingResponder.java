package io.odradek.broker.net;

import io.odradek.log.shard.Shard;

/** Sees an answer before the one who takes it. */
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
    default void close(String reason) {
        delegate().close(reason);
    }
}
