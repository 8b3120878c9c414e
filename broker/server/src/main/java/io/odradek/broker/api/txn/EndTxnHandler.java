package io.odradek.broker.api.txn;

import io.odradek.broker.coordinator.txn.ProducerIdAndEpoch;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.EndTxnRequest;
import io.odradek.wire.message.EndTxnResponse;
import java.util.Optional;

/**
 * Handles EndTxn, which commits or aborts a transaction. With KIP-890, the response carries the producer's next epoch.
 */
record EndTxnHandler(ProducerIdResolver resolver) implements ApiHandler<EndTxnRequest> {
    private static final int PRODUCER_FENCED_VERSION = 2;
    private static final int EPOCH_BUMP_VERSION = 5;

    @Override
    public ApiKey key() {
        return ApiKey.END_TXN;
    }

    @Override
    public void handle(RequestContext context, EndTxnRequest request, Responder responder) {
        short version = context.apiVersion();
        boolean newEpoch = version >= EPOCH_BUMP_VERSION;
        ProducerIdAndEpoch producer = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
        resolver.submit(
                request.transactionalId(),
                (coordinator, newId, to, now, out) -> coordinator.end(
                        request.transactionalId(), producer, request.committed(), newEpoch, newId, to, now, out),
                identity -> responder.reply(
                        identity.error() == ErrorCode.NONE && newEpoch
                                ? EndTxnResponse.builder()
                                        .producerId(identity.producer().id())
                                        .producerEpoch(identity.producer().epoch())
                                        .build()
                                : error(identity.error(), version)));
    }

    private static EndTxnResponse error(ErrorCode error, short version) {
        return EndTxnResponse.builder()
                .errorCode(ProducerFencedErrors.code(error, version, PRODUCER_FENCED_VERSION))
                .build();
    }

    @Override
    public Optional<Response> failure(RequestContext context, EndTxnRequest request, ErrorCode error, String message) {
        return Optional.of(error(error, context.apiVersion()));
    }
}
