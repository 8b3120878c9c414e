package io.odradek.broker.api;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;

/** Rejects every request of one API with the same error. */
public record RejectingHandler<Q extends Request>(ApiKey key, ErrorResponseFactory<Q> errorResponse)
        implements ApiHandler<Q> {
    /** Builds an error response that matches the structure of the request. */
    public interface ErrorResponseFactory<Q> {
        Response of(Q request, short version);
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        responder.reply(errorResponse.of(request, context.apiVersion()));
    }
}
