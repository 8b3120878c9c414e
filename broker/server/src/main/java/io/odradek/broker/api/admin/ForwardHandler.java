package io.odradek.broker.api.admin;

import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.api.ControllerForwarder.Outcome;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.Optional;
import java.util.function.Consumer;

/** Handles an API by forwarding its requests to the active controller. */
record ForwardHandler<Q extends Request>(
        ApiKey key, ControllerForwarder forwarder, ErrorResponseFactory<Q> errorResponseFactory)
        implements ApiHandler<Q> {
    /** Builds the response in which every part of {@code request} has failed. */
    interface ErrorResponseFactory<Q> {
        Response of(Q request, short version, ErrorCode error, String message);
    }

    /** Declares a forwarded API once, for both the broker's handler and the controller's {@link ForwardedApis}. */
    record Spec<Q extends Request>(ApiKey key, ErrorResponseFactory<Q> errorResponseFactory) {
        ForwardHandler<Q> handler(ControllerForwarder forwarder) {
            return new ForwardHandler<>(key, forwarder, errorResponseFactory);
        }
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        forward(context, request, responder::reply);
    }

    /** Forwards a request and passes the response to a callback, which can merge it into a larger response. */
    void forward(RequestContext context, Q request, Consumer<Response> callback) {
        forwarder.forward(
                context,
                request,
                outcome -> callback.accept(
                        switch (outcome) {
                            case Outcome.Responded(Response response) -> response;
                            case Outcome.Failed(ErrorCode error, String message) ->
                                errorResponseFactory.of(request, context.apiVersion(), error, message);
                        }));
    }

    @Override
    public Optional<Response> failure(RequestContext context, Q request, ErrorCode error, String message) {
        return Optional.of(errorResponseFactory.of(request, context.apiVersion(), error, message));
    }
}
