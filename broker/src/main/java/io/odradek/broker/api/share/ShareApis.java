package io.odradek.broker.api.share;

import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.queue.Queues;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ReadShareGroupStateRequest;
import io.odradek.wire.message.ReadShareGroupStateResponse;
import java.util.ArrayList;
import java.util.List;

/** Puts the handlers of share groups together. */
public final class ShareApis {
    private final MetadataView metadata;
    private final List<ApiHandler<?>> all = new ArrayList<>();

    private ShareApis(MetadataView metadata) {
        this.metadata = metadata;
    }

    /** Of members and operators, which the group coordinator answers. */
    public static List<ApiHandler<?>> ofGroups(ShareGroups groups, MetadataView metadata) {
        ShareApis apis = new ShareApis(metadata);
        apis.add(ApiKey.SHARE_GROUP_HEARTBEAT, 1, 1, groups::heartbeat, ShareGroups::heartbeatRefusal);
        apis.add(ApiKey.SHARE_GROUP_DESCRIBE, 1, 1, groups::describe, ShareGroups::describeRefusal);
        return apis.all;
    }

    /** Those that touch partitions and their progress. */
    public static List<ApiHandler<?>> ofQueues(
            Queues queues, StartOffsets offsets, Coordinators<ShareCoordinator> coordinators, MetadataView metadata) {
        ShareApis apis = new ShareApis(metadata);
        ShareFetches fetches = new ShareFetches(queues, metadata);
        apis.add(ApiKey.SHARE_FETCH, 1, 2, fetches::fetch, ShareFetches::fetchRefusal);
        apis.add(ApiKey.SHARE_ACKNOWLEDGE, 1, 2, fetches::acknowledge, ShareFetches::acknowledgeRefusal);
        apis.add(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, 0, 1, offsets::describe, StartOffsets::describeRefusal);
        apis.add(ApiKey.ALTER_SHARE_GROUP_OFFSETS, 0, 0, offsets::alter, StartOffsets::alterRefusal);
        apis.add(ApiKey.DELETE_SHARE_GROUP_OFFSETS, 0, 0, offsets::delete, StartOffsets::deleteRefusal);
        apis.add(ApiKey.INITIALIZE_SHARE_GROUP_STATE, 0, StateApi.INITIALIZE, coordinators);
        apis.<ReadShareGroupStateRequest>add(
                ApiKey.READ_SHARE_GROUP_STATE,
                0,
                0,
                (_, request, responder) -> {
                    if (request.standBy()) {
                        responder.reply(standBy(queues, request));
                    } else {
                        StateApi.READ.serve(coordinators, request, responder);
                    }
                },
                StateApi.READ::refusal);
        apis.add(ApiKey.WRITE_SHARE_GROUP_STATE, 1, StateApi.WRITE, coordinators);
        apis.add(ApiKey.DELETE_SHARE_GROUP_STATE, 0, StateApi.DELETE, coordinators);
        apis.add(ApiKey.READ_SHARE_GROUP_STATE_SUMMARY, 1, StateApi.SUMMARY, coordinators);
        return apis.all;
    }

    /** Nobody is told what comes of it: the leader says it again. */
    private static Response standBy(Queues queues, ReadShareGroupStateRequest request) {
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                queues.standBy(
                        new ShareKey(request.groupId(), topic.topicId(), partition.partition()),
                        partition.leaderEpoch());
            }
        }
        return new ReadShareGroupStateResponse(List.of());
    }

    private <Q extends Request> void add(
            ApiKey key, int max, StateApi<Q, ?> api, Coordinators<ShareCoordinator> coordinators) {
        this.<Q>add(key, 0, max, (_, request, responder) -> api.serve(coordinators, request, responder), api::refusal);
    }

    private <Q extends Request> void add(
            ApiKey key, int min, int max, ShareApi.Service<Q> service, ShareApi.Refusal<Q> refusal) {
        all.add(new ShareApi<>(key, (short) min, (short) max, metadata, service, refusal));
    }
}
