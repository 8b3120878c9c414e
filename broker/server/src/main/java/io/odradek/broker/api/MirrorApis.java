package io.odradek.broker.api;

import io.odradek.broker.mirror.MirrorService;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.SyncMirrorsRequest;
import io.odradek.wire.message.SyncMirrorsResponse;
import io.odradek.wire.message.TakeCutRequest;
import io.odradek.wire.message.TakeCutResponse;
import java.util.List;

/** The handlers of cluster mirrors. */
public final class MirrorApis {
    private MirrorApis() {}

    public static List<OwnApi<?>> of(MirrorService mirrors) {
        return List.of(
                new OwnApi<AlterMirrorsRequest>(
                        ApiKey.ALTER_MIRRORS,
                        mirrors::alter,
                        (code, message) -> AlterMirrorsResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()),
                new OwnApi<DescribeMirrorsRequest>(
                        ApiKey.DESCRIBE_MIRRORS,
                        (_, request) -> mirrors.describe(request),
                        (code, message) -> DescribeMirrorsResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()),
                new OwnApi<TakeCutRequest>(
                        ApiKey.TAKE_CUT,
                        (_, request) -> mirrors.takeCut(request),
                        (code, message) -> TakeCutResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()),
                new OwnApi<SyncMirrorsRequest>(
                        ApiKey.SYNC_MIRRORS,
                        (_, request) -> mirrors.sync(request),
                        (code, message) -> SyncMirrorsResponse.builder()
                                .errorCode(code)
                                .errorMessage(message)
                                .build()));
    }
}
