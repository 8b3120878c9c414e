package io.odradek.broker.api.txn;

import io.odradek.broker.api.ProducerIdManager;
import io.odradek.broker.coordinator.txn.ProducerIdAndEpoch;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles InitProducerId: allocates an id for an idempotent producer, or, for a transactional id, bumps the epoch and
 * so fences the previous producer.
 */
record InitProducerIdHandler(ProducerIdResolver resolver) implements ApiHandler<InitProducerIdRequest> {
    private static final int PRODUCER_FENCED_VERSION = 4;

    @Override
    public ApiKey key() {
        return ApiKey.INIT_PRODUCER_ID;
    }

    @Override
    public void handle(RequestContext context, InitProducerIdRequest request, Responder responder) {
        @Nullable String transactionalId = request.transactionalId();
        if ((request.producerId() == -1) != (request.producerEpoch() == -1)) {
            responder.reply(error(ErrorCode.INVALID_REQUEST.code()));
        } else if (transactionalId == null) {
            resolver.ids()
                    .next(id -> responder.reply(
                            id == ProducerIdManager.NONE
                                    ? error(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code())
                                    : response(new ProducerIdAndEpoch(id, (short) 0))));
        } else if (transactionalId.isEmpty()) {
            responder.reply(error(ErrorCode.INVALID_REQUEST.code()));
        } else {
            initTransactional(transactionalId, request, context, responder);
        }
    }

    private void initTransactional(
            String id, InitProducerIdRequest request, RequestContext context, Responder responder) {
        ProducerIdAndEpoch claimed = new ProducerIdAndEpoch(request.producerId(), request.producerEpoch());
        resolver.submit(
                id,
                (coordinator, newId, to, now, out) -> coordinator.initProducerId(
                        id,
                        request.transactionTimeoutMs(),
                        claimed,
                        newId,
                        to,
                        now,
                        out.onBehalfOf(context.principal())),
                identity -> responder.reply(
                        identity.error() == ErrorCode.NONE
                                ? response(identity.producer())
                                : error(ProducerFencedErrors.code(
                                        identity.error(), context.apiVersion(), PRODUCER_FENCED_VERSION))));
    }

    private static InitProducerIdResponse response(ProducerIdAndEpoch producer) {
        return InitProducerIdResponse.builder()
                .producerId(producer.id())
                .producerEpoch(producer.epoch())
                .build();
    }

    private static InitProducerIdResponse error(short error) {
        return InitProducerIdResponse.builder()
                .errorCode(error)
                .producerId(-1)
                .producerEpoch((short) -1)
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, InitProducerIdRequest request, ErrorCode error, String message) {
        return Optional.of(error(error.code()));
    }
}
