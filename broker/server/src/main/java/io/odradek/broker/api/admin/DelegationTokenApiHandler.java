package io.odradek.broker.api.admin;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.Optional;

/**
 * Handles a delegation token API. Rejects clients that are anonymous or that authenticated with a token, so that a
 * token cannot be used to obtain further tokens (KIP-48).
 */
record DelegationTokenApiHandler<Q extends Request>(
        ApiKey key, ErrorResponseFactory<Q> errorResponse, Service<Q> service) implements ApiHandler<Q> {
    /** Builds a response that carries only {@code error}. */
    interface ErrorResponseFactory<Q> {
        Response of(RequestContext context, Q request, ErrorCode error);
    }

    /** Handles a request from a client that may use the token APIs. */
    interface Service<Q> {
        void handle(RequestContext context, Q request, Responder responder);
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        if (context.isAuthenticatedWithoutToken()) {
            service.handle(context, request, responder);
        } else {
            responder.reply(errorResponse.of(context, request, ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED));
        }
    }

    /** DELEGATION_TOKEN_REQUEST_NOT_ALLOWED takes precedence over authorization errors. */
    @Override
    public Optional<Response> failure(RequestContext context, Q request, ErrorCode error, String message) {
        return Optional.of(errorResponse.of(
                context,
                request,
                context.isAuthenticatedWithoutToken() ? error : ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED));
    }
}
