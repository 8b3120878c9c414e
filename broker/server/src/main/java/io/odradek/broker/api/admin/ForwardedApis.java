package io.odradek.broker.api.admin;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.mirror.MirrorResult;
import io.odradek.wire.message.AlterTableRequest;
import io.odradek.wire.message.AlterTableResponse;
import io.odradek.wire.message.UpdateMirrorsRequest;
import io.odradek.wire.message.UpdateMirrorsResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The APIs that brokers forward to the controller. The controller's authorizer uses them to report denied parts of a
 * request exactly as a broker would.
 */
public final class ForwardedApis {
    private static final Map<ApiKey, Api<?>> BY_KEY = Stream.of(
                    AdminApis.forwarded(),
                    SecurityAdminApis.forwarded(),
                    DelegationTokenHandlers.forwarded(),
                    List.<Api<?>>of(updateMirrors(), alterTable()))
            .flatMap(List::stream)
            .collect(Collectors.toUnmodifiableMap(Api::key, api -> api));

    /** Builds the response in which every part of a request has failed. */
    interface ErrorResponseFactory<Q> {
        Response of(RequestContext context, Q request, ErrorCode error, String message);
    }

    record Api<Q extends Request>(ApiKey key, ErrorResponseFactory<Q> errorResponseFactory) {
        static <Q extends Request> Api<Q> of(ForwardHandler.Spec<Q> spec) {
            return new Api<>(
                    spec.key(),
                    (context, request, error, message) ->
                            spec.errorResponseFactory().of(request, context.apiVersion(), error, message));
        }
    }

    private ForwardedApis() {}

    private static Api<AlterTableRequest> alterTable() {
        return new Api<>(
                ApiKey.ALTER_TABLE, (_, _, error, message) -> new AlterTableResponse(0, error.code(), message));
    }

    private static Api<UpdateMirrorsRequest> updateMirrors() {
        return new Api<>(
                ApiKey.UPDATE_MIRRORS,
                (_, _, error, message) -> new UpdateMirrorsResponse(ByteBuffer.wrap(MirrorResult.newBuilder()
                        .setErrorCode(error.code())
                        .setErrorMessage(message)
                        .build()
                        .toByteArray())));
    }

    /** A handler that passes requests to {@code execute}; null for an API that no broker forwards for a client. */
    @SuppressWarnings("unchecked") // The caller decodes the request by the same key.
    public static @Nullable ApiHandler<Request> handler(ApiKey key, BiConsumer<Request, Responder> execute) {
        @Nullable Api<?> api = BY_KEY.get(key);
        return api == null
                ? null
                : new Handler(key, (ErrorResponseFactory<Request>) api.errorResponseFactory(), execute);
    }

    private record Handler(
            ApiKey key, ErrorResponseFactory<Request> errorResponse, BiConsumer<Request, Responder> execute)
            implements ApiHandler<Request> {
        @Override
        public void handle(RequestContext context, Request request, Responder responder) {
            execute.accept(request, responder);
        }

        @Override
        public Optional<Response> failure(RequestContext context, Request request, ErrorCode error, String message) {
            return Optional.of(errorResponse.of(context, request, error, message));
        }
    }
}
