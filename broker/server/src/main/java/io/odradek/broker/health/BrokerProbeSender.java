package io.odradek.broker.health;

import io.odradek.broker.net.peer.InterBrokerRequestSender;
import io.odradek.wire.message.ProbeBrokerRequest;
import io.odradek.wire.message.ProbeBrokerResponse;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends ProbeBroker requests. Confined to its event loop. */
record BrokerProbeSender(InterBrokerRequestSender calls) {
    /** @param callback gets null if the broker does not respond */
    void send(int brokerId, ProbeBrokerRequest request, Consumer<@Nullable ProbeBrokerResponse> callback) {
        calls.call(brokerId, request, (short) 0, response -> callback.accept((ProbeBrokerResponse) response));
    }

    void closeAllBut(Collection<Integer> brokers) {
        calls.closeAllBut(brokers);
    }
}
