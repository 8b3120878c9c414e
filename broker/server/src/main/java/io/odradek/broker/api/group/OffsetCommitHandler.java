package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.offsets.OffsetCommits;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitResponse;
import java.util.Optional;

/**
 * Handles OffsetCommit. Only existing partitions, with topic name and id, are passed to the coordinator; the others
 * fail here. Version 0, which stored offsets in ZooKeeper, is treated like version 1.
 */
record OffsetCommitHandler(Coordinators<? extends GroupRequests> coordinators, MetadataView metadata)
        implements ApiHandler<OffsetCommitRequest> {
    private static final short TOPIC_ID_VERSION = 10;

    @Override
    public ApiKey key() {
        return ApiKey.OFFSET_COMMIT;
    }

    @Override
    public void handle(RequestContext context, OffsetCommitRequest request, Responder responder) {
        short version = context.apiVersion();
        OffsetCommitTopics topics = OffsetCommitTopics.of(
                metadata.current(),
                request.topics(),
                version >= TOPIC_ID_VERSION,
                context.shard().wallClockMs());
        if (topics.known().isEmpty()) {
            responder.reply(topics.errorResponse(ErrorCode.UNKNOWN_SERVER_ERROR));
            return;
        }
        OffsetCommitRequest known = new OffsetCommitRequest(
                request.groupId(),
                request.generationIdOrMemberEpoch(),
                request.memberId(),
                request.groupInstanceId(),
                request.retentionTimeMs(),
                topics.known());
        RequestOrigin origin = RequestOrigins.of(context);
        CoordinatorStep<GroupRequests, OffsetCommitResponse> step =
                (groups, to, now, out) -> groups.offsetCommit(origin, known, to, now, out);
        coordinators.submit(
                request.groupId(),
                CoordinatorAccess.WRITE,
                step,
                ReplyTo.of(
                        response -> responder.reply(topics.response(response)),
                        error -> responder.reply(topics.errorResponse(error))));
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, OffsetCommitRequest request, ErrorCode error, String message) {
        return Optional.of(OffsetCommits.errorResponse(request, error));
    }
}
