package io.odradek.broker.api.group;

import io.odradek.broker.api.AuthorizedOperations;
import io.odradek.broker.api.ResponseCollector;
import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeGroupsRequest;
import io.odradek.wire.message.DescribeGroupsResponse;
import io.odradek.wire.message.DescribeGroupsResponse.DescribedGroup;
import java.util.List;
import java.util.Optional;

/** Handles DescribeGroups by querying each group's coordinator. */
record DescribeGroupsHandler(Coordinators<? extends GroupRequests> coordinators)
        implements ApiHandler<DescribeGroupsRequest> {

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_GROUPS;
    }

    @Override
    public void handle(RequestContext context, DescribeGroupsRequest request, Responder responder) {
        RequestOrigin origin = RequestOrigins.of(context);
        ResponseCollector.<String, DescribedGroup>collect(
                request.groups(),
                (id, to) -> {
                    CoordinatorStep<GroupRequests, DescribedGroup> step =
                            (groups, reply, now, out) -> groups.describeGroup(origin, id, reply, now, out);
                    coordinators.submit(id, CoordinatorAccess.READ, step, to);
                },
                id -> error -> failed(id, error),
                results -> responder.reply(response(results, request)));
    }

    private static DescribeGroupsResponse response(List<DescribedGroup> groups, DescribeGroupsRequest request) {
        return DescribeGroupsResponse.builder()
                .groups(
                        request.includeAuthorizedOperations()
                                ? groups.stream()
                                        .map(DescribeGroupsHandler::withAuthorizedOperations)
                                        .toList()
                                : groups)
                .build();
    }

    private static DescribedGroup withAuthorizedOperations(DescribedGroup group) {
        return group.errorCode() != ErrorCode.NONE.code()
                ? group
                : group.toBuilder()
                        .authorizedOperations(AuthorizedOperations.GROUP)
                        .build();
    }

    private static DescribedGroup failed(String groupId, ErrorCode error) {
        return DescribedGroup.builder()
                .groupId(groupId)
                .errorCode(error.code())
                .authorizedOperations(AuthorizedOperations.OMITTED)
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeGroupsRequest request, ErrorCode error, String message) {
        return Optional.of(DescribeGroupsResponse.builder()
                .groups(request.groups().stream().map(id -> failed(id, error)).toList())
                .build());
    }
}
