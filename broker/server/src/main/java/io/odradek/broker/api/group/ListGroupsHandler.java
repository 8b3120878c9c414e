package io.odradek.broker.api.group;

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
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListGroupsResponse;
import io.odradek.wire.message.ListGroupsResponse.ListedGroup;
import java.util.List;
import java.util.Optional;

/** Handles ListGroups: lists the groups that this broker coordinates. */
record ListGroupsHandler(Coordinators<? extends GroupRequests> coordinators) implements ApiHandler<ListGroupsRequest> {

    @Override
    public ApiKey key() {
        return ApiKey.LIST_GROUPS;
    }

    @Override
    public void handle(RequestContext context, ListGroupsRequest request, Responder responder) {
        RequestOrigin origin = RequestOrigins.of(context);
        CoordinatorStep<GroupRequests, List<ListedGroup>> step =
                (groups, to, now, out) -> groups.listGroups(origin, request, to, now, out);
        coordinators.submitToAll(
                CoordinatorAccess.READ,
                step,
                gathered -> responder.reply(
                        gathered.error() == ErrorCode.NONE
                                ? ListGroupsResponse.builder()
                                        .groups(gathered.responses().stream()
                                                .flatMap(List::stream)
                                                .toList())
                                        .build()
                                : failed(gathered.error())));
    }

    private static ListGroupsResponse failed(ErrorCode error) {
        return ListGroupsResponse.builder().errorCode(error.code()).build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, ListGroupsRequest request, ErrorCode error, String message) {
        return Optional.of(failed(error));
    }
}
