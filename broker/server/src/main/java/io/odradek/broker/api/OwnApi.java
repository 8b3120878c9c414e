package io.odradek.broker.api;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.DelegatingResponder;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import io.odradek.wire.message.ApiVersionsResponse.ApiVersion;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Handles one of Odradek's own APIs, in all its versions.
 *
 * @param serve must not block
 * @param error builds the response for an error code and a message
 */
public record OwnApi<Q extends Request>(
        ApiKey key,
        BiFunction<RequestContext, Q, CompletableFuture<? extends Response>> serve,
        BiFunction<Short, String, Response> error)
        implements ApiHandler<Q> {

    /** Adds the APIs to the handlers, and to what ApiVersions lists for a client that asks for them. */
    public static HandlerRegistry addTo(HandlerRegistry handlers, List<OwnApi<?>> apis) {
        List<ApiVersion> versions = apis.stream()
                .map(api -> new ApiVersion(api.key.id(), api.minVersion(), api.maxVersion()))
                .toList();
        HandlerRegistry listing = handlers.wrap(
                handler -> handler.key() == ApiKey.API_VERSIONS ? new Listing<>(handler, versions) : handler);
        return new HandlerRegistry(Stream.<ApiHandler<?>>concat(listing.all().stream(), apis.stream())
                .toList());
    }

    private record Listing<Q extends Request>(ApiHandler<Q> delegate, List<ApiVersion> own)
            implements DelegatingHandler<Q> {
        @Override
        public void handle(RequestContext context, Q request, Responder responder) {
            boolean asks = ((ApiVersionsRequest) request).includeOwnApis();
            delegate.handle(context, request, asks ? DelegatingResponder.mapping(responder, this::extend) : responder);
        }

        private Response extend(Response response) {
            var others = (ApiVersionsResponse) response;
            return others.withApiKeys(
                    Stream.concat(others.apiKeys().stream(), own.stream()).toList());
        }
    }

    @Override
    public void handle(RequestContext context, Q request, Responder responder) {
        var _ = serve.apply(context, request).whenComplete((response, failure) -> {
            if (failure != null) {
                LoggerFactory.getLogger(OwnApi.class).debug("Failed to serve {}", key.apiName(), failure);
            }
            responder.reply(
                    failure == null
                            ? response
                            : error.apply(
                                    ErrorCode.UNKNOWN_SERVER_ERROR.code(),
                                    "it failed to serve " + key.apiName() + ": " + failure));
        });
    }

    @Override
    public Optional<Response> failure(RequestContext context, Q request, ErrorCode code, String message) {
        return Optional.of(error.apply(code.code(), message));
    }
}
