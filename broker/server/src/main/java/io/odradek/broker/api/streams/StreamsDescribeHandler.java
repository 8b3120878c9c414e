package io.odradek.broker.api.streams;

import io.odradek.broker.api.AuthorizedOperations;
import io.odradek.broker.api.ResponseCollector;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.StreamsGroupDescribeRequest;
import io.odradek.wire.message.StreamsGroupDescribeResponse;
import io.odradek.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Handles StreamsGroupDescribe by querying each group's coordinator. */
record StreamsDescribeHandler(StreamsGroupRouter groups) implements ApiHandler<StreamsGroupDescribeRequest> {
    @Override
    public ApiKey key() {
        return ApiKey.STREAMS_GROUP_DESCRIBE;
    }

    @Override
    public void handle(RequestContext context, StreamsGroupDescribeRequest request, Responder responder) {
        ResponseCollector.<String, DescribedGroup>collect(
                request.groupIds(),
                (id, to) -> describe(id, context.apiVersion(), request, to),
                id -> error -> failed(id, error, null),
                all -> responder.reply(new StreamsGroupDescribeResponse(0, all)));
    }

    private void describe(String id, short version, StreamsGroupDescribeRequest request, ReplyTo<DescribedGroup> to) {
        if (id.isEmpty()) {
            to.fail(ErrorCode.INVALID_GROUP_ID);
            return;
        }
        groups.submit(
                id,
                CoordinatorAccess.READ,
                (protocol, _, _) -> protocol.describe(id, version, request.includeTopologyDescription()),
                (error, message) -> failed(id, error, message),
                group -> to.send(request.includeAuthorizedOperations() ? withAuthorizedOperations(group) : group));
    }

    private static DescribedGroup withAuthorizedOperations(DescribedGroup group) {
        return group.errorCode() == ErrorCode.NONE.code()
                ? group.toBuilder()
                        .authorizedOperations(AuthorizedOperations.GROUP)
                        .build()
                : group;
    }

    private static DescribedGroup failed(String id, ErrorCode error, @Nullable String message) {
        return DescribedGroup.builder()
                .groupId(id)
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, StreamsGroupDescribeRequest request, ErrorCode error, String message) {
        return Optional.of(new StreamsGroupDescribeResponse(
                0,
                request.groupIds().stream()
                        .map(id -> failed(id, error, message))
                        .toList()));
    }
}
