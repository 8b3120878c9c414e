package io.odradek.broker.api;

import io.odradek.broker.mirror.MirrorService;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.ExportUsersRequest;
import io.odradek.wire.message.ExportUsersResponse;
import io.odradek.wire.message.SyncMirrorsRequest;
import io.odradek.wire.message.SyncMirrorsResponse;
import io.odradek.wire.message.TakeCutRequest;
import io.odradek.wire.message.TakeCutResponse;
import io.odradek.wire.message.TopicOwnersRequest;
import io.odradek.wire.message.TopicOwnersResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** The handlers of cluster mirrors. */
public final class MirrorApis {
    private MirrorApis() {}

    public static List<OwnApi<?>> of(MirrorService mirrors) {
        return List.of(
                MirrorApis.<AlterMirrorsRequest>api(
                        ApiKey.ALTER_MIRRORS,
                        mirrors::alter,
                        (code, message) -> AlterMirrorsResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()),
                MirrorApis.<DescribeMirrorsRequest>api(
                        ApiKey.DESCRIBE_MIRRORS,
                        (_, request) -> mirrors.describe(request),
                        (code, message) -> DescribeMirrorsResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()),
                MirrorApis.<TakeCutRequest>api(
                        ApiKey.TAKE_CUT,
                        (_, request) -> mirrors.takeCut(request),
                        (code, message) -> TakeCutResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()),
                MirrorApis.<TopicOwnersRequest>api(
                        ApiKey.TOPIC_OWNERS,
                        (_, request) -> mirrors.topicOwners(request),
                        (code, message) -> TopicOwnersResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()),
                MirrorApis.<ExportUsersRequest>api(
                        ApiKey.EXPORT_USERS,
                        (_, _) -> mirrors.exportUsers(),
                        (code, message) -> ExportUsersResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()),
                MirrorApis.<SyncMirrorsRequest>api(
                        ApiKey.SYNC_MIRRORS,
                        (_, request) -> mirrors.sync(request),
                        (code, message) -> SyncMirrorsResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()));
    }

    private static <Q extends Request> OwnApi<Q> api(
            ApiKey key,
            BiFunction<RequestContext, Q, CompletableFuture<? extends Response>> serve,
            BiFunction<Short, String, Response> error) {
        return new OwnApi<>(
                key,
                (context, request) -> serve.apply(context, request).handle((response, failure) -> {
                    if (failure == null) {
                        return response;
                    }
                    MirrorException problem = MirrorException.of(failure);
                    return error.apply(problem.error().code(), problem.getMessage());
                }),
                error);
    }
}
