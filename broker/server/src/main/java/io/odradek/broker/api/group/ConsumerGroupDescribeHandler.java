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
import io.odradek.wire.message.ConsumerGroupDescribeRequest;
import io.odradek.wire.message.ConsumerGroupDescribeResponse;
import io.odradek.wire.message.ConsumerGroupDescribeResponse.DescribedGroup;
import java.util.List;
import java.util.Optional;

/** Handles ConsumerGroupDescribe (KIP-848) by querying each group's coordinator. */
record ConsumerGroupDescribeHandler(Coordinators<? extends GroupRequests> coordinators)
        implements ApiHandler<ConsumerGroupDescribeRequest> {

    @Override
    public ApiKey key() {
        return ApiKey.CONSUMER_GROUP_DESCRIBE;
    }

    @Override
    public void handle(RequestContext context, ConsumerGroupDescribeRequest request, Responder responder) {
        RequestOrigin origin = RequestOrigins.of(context);
        ResponseCollector.<String, DescribedGroup>collect(
                request.groupIds(),
                (id, to) -> {
                    if (id.isEmpty()) {
                        to.fail(ErrorCode.INVALID_GROUP_ID);
                        return;
                    }
                    CoordinatorStep<GroupRequests, DescribedGroup> step =
                            (groups, reply, now, out) -> groups.describeConsumerGroup(origin, id, reply, now, out);
                    coordinators.submit(id, CoordinatorAccess.READ, step, to);
                },
                id -> error -> failed(id, error),
                results -> responder.reply(response(results, request)));
    }

    private static ConsumerGroupDescribeResponse response(
            List<DescribedGroup> groups, ConsumerGroupDescribeRequest request) {
        return ConsumerGroupDescribeResponse.builder()
                .groups(
                        request.includeAuthorizedOperations()
                                ? groups.stream()
                                        .map(ConsumerGroupDescribeHandler::withAuthorizedOperations)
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
            RequestContext context, ConsumerGroupDescribeRequest request, ErrorCode error, String message) {
        return Optional.of(ConsumerGroupDescribeResponse.builder()
                .groups(request.groupIds().stream().map(id -> failed(id, error)).toList())
                .build());
    }
}
