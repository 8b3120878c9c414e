package io.odradek.broker.api.group;

import io.odradek.broker.api.CoordinatorCallback;
import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.Optional;

/** Handles a {@link SingleGroupApi} by passing each request to the group's coordinator. */
record SingleGroupHandler<Q extends Request, R extends Response>(
        SingleGroupApi<Q, R> api, Coordinators<? extends GroupRequests> coordinators) implements ApiHandler<Q> {

    @Override
    public ApiKey key() {
        return api.key();
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        short version = context.apiVersion();
        ErrorCode invalid = api.check(request, version);
        if (invalid != ErrorCode.NONE) {
            responder.reply(api.failed(request, version, invalid));
            return;
        }
        coordinators.submit(
                api.groupId(request),
                api.access(),
                api.step(RequestOrigins.of(context), request),
                new CoordinatorCallback<R>(responder::reply, error -> api.failed(request, version, error)));
    }

    @Override
    public Optional<Response> failure(RequestContext context, Q request, ErrorCode error, String message) {
        return Optional.of(api.failed(request, context.apiVersion(), error));
    }
}
