package io.odradek.broker.api.group;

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
import io.odradek.wire.message.DeleteGroupsRequest;
import io.odradek.wire.message.DeleteGroupsResponse;
import io.odradek.wire.message.DeleteGroupsResponse.DeletableGroupResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Handles DeleteGroups by sending each group to its coordinator. */
final class DeleteGroupsHandler implements ApiHandler<DeleteGroupsRequest> {
    private final Coordinators<? extends GroupRequests> coordinators;
    private final BiConsumer<String, Consumer<ErrorCode>> externalState;

    /** @param externalState see {@link GroupApis.ExternalGroupState} */
    DeleteGroupsHandler(
            Coordinators<? extends GroupRequests> coordinators, BiConsumer<String, Consumer<ErrorCode>> externalState) {
        this.externalState = externalState;
        this.coordinators = coordinators;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DELETE_GROUPS;
    }

    @Override
    public void handle(RequestContext context, DeleteGroupsRequest request, Responder responder) {
        RequestOrigin origin = RequestOrigins.of(context);
        ResponseCollector.<String, ErrorCode>collect(
                request.groupsNames(),
                (id, to) -> {
                    CoordinatorStep<GroupRequests, ErrorCode> step =
                            (groups, reply, now, out) -> groups.deleteGroup(origin, id, reply, now, out);
                    externalState.accept(id, error -> {
                        if (error == ErrorCode.NONE) {
                            coordinators.submit(id, CoordinatorAccess.WRITE, step, to);
                        } else {
                            to.fail(error);
                        }
                    });
                },
                _ -> error -> error,
                errors -> responder.reply(response(request, errors)));
    }

    private static DeleteGroupsResponse response(DeleteGroupsRequest request, List<ErrorCode> errors) {
        List<DeletableGroupResult> results = new ArrayList<>(errors.size());
        for (int i = 0; i < errors.size(); i++) {
            results.add(result(request.groupsNames().get(i), errors.get(i)));
        }
        return DeleteGroupsResponse.builder().results(results).build();
    }

    private static DeletableGroupResult result(String groupId, ErrorCode error) {
        return DeletableGroupResult.builder()
                .groupId(groupId)
                .errorCode(error.code())
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DeleteGroupsRequest request, ErrorCode error, String message) {
        return Optional.of(DeleteGroupsResponse.builder()
                .results(request.groupsNames().stream()
                        .map(id -> result(id, error))
                        .toList())
                .build());
    }
}
