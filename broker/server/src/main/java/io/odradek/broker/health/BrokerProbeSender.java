package io.odradek.broker.health;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.peer.InterBrokerRequestSender;
import io.odradek.controller.image.BrokerImage;
import io.odradek.wire.api.BrokerFeature;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ProbeBrokerRequest;
import io.odradek.wire.message.ProbeBrokerResponse;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends ProbeBroker requests. A broker of an earlier release gets ApiVersions, which shows only that it lives. Confined to its event loop. */
record BrokerProbeSender(InterBrokerRequestSender calls, MetadataView view) {
    /** @param callback gets null if the broker does not respond */
    void send(int brokerId, ProbeBrokerRequest request, Consumer<@Nullable ProbeBrokerResponse> callback) {
        @Nullable BrokerImage broker = view.current().brokers().get(brokerId);
        if (broker != null && broker.supports(BrokerFeature.WITNESS)) {
            calls.call(brokerId, request, (short) 0, response -> callback.accept((ProbeBrokerResponse) response));
        } else {
            calls.call(
                    brokerId,
                    ApiVersionsRequest.builder().build(),
                    (short) 0,
                    response -> callback.accept(
                            response == null
                                    ? null
                                    : ProbeBrokerResponse.builder().build()));
        }
    }

    void closeAllBut(Collection<Integer> brokers) {
        calls.closeAllBut(brokers);
    }
}
