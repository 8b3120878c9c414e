package io.odradek.broker.api.share;

import io.odradek.broker.api.AuthorizedOperations;
import io.odradek.broker.api.CoordinatorCallback;
import io.odradek.broker.api.ResponseCollector;
import io.odradek.broker.api.group.RequestOrigins;
import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.share.ShareProtocol;
import io.odradek.broker.coordinator.group.share.ShareProtocol.GroupTopics;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.share.SharePartitionManager;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ShareGroupDescribeRequest;
import io.odradek.wire.message.ShareGroupDescribeResponse;
import io.odradek.wire.message.ShareGroupDescribeResponse.DescribedGroup;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles ShareGroupHeartbeat and ShareGroupDescribe, and gives other handlers access to a share group's coordinator.
 * Thread-safe.
 */
public record ShareGroupHandlers(
        Coordinators<? extends GroupRequests> coordinators,
        @Nullable SharePartitionManager sharePartitions) {
    private record HeartbeatResult(ShareGroupHeartbeatResponse response, List<SharePartitionKey> toInitialize) {}

    /** One operation of the share group protocol. */
    interface Operation<R> {
        R of(ShareProtocol protocol, StepTime now, CoordinatorEffects out);
    }

    private <R> void submit(String groupId, CoordinatorAccess access, Operation<R> operation, ReplyTo<R> to) {
        CoordinatorStep<ShareProtocol, R> step =
                (protocol, reply, now, out) -> out.reply(reply, operation.of(protocol, now, out));
        CoordinatorStep<GroupRequests, R> groupStep = (groups, reply, now, out) -> groups.share(step, reply, now, out);
        coordinators.submit(groupId, access, groupStep, to);
    }

    /**
     * @param callback called on any event loop
     */
    void topics(
            String groupId,
            CoordinatorAccess access,
            Operation<GroupTopics> operation,
            Consumer<GroupTopics> callback) {
        if (groupId.isEmpty()) {
            callback.accept(GroupTopics.failed(ErrorCode.INVALID_GROUP_ID));
        } else {
            submit(groupId, access, operation, new CoordinatorCallback<>(callback, GroupTopics::failed));
        }
    }

    void heartbeat(RequestContext context, ShareGroupHeartbeatRequest request, Responder responder) {
        RequestOrigin origin = RequestOrigins.of(context);
        submit(
                request.groupId(),
                CoordinatorAccess.WRITE,
                (protocol, now, out) -> new HeartbeatResult(
                        protocol.heartbeat(origin, request, now, out),
                        protocol.claimInitialization(request.groupId(), now)),
                new CoordinatorCallback<HeartbeatResult>(
                        heartbeat -> {
                            if (sharePartitions != null && !heartbeat.toInitialize.isEmpty()) {
                                new AddedPartitionInitializer(this, sharePartitions)
                                        .initialize(request.groupId(), heartbeat.toInitialize);
                            }
                            responder.reply(heartbeat.response);
                        },
                        error -> new HeartbeatResult(heartbeatError(request, error, null), List.of())));
    }

    static ShareGroupHeartbeatResponse heartbeatError(
            ShareGroupHeartbeatRequest request, ErrorCode error, @Nullable String message) {
        return ShareGroupHeartbeatResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    void describe(RequestContext context, ShareGroupDescribeRequest request, Responder responder) {
        ResponseCollector.<String, DescribedGroup>collect(
                request.groupIds(),
                (id, to) -> {
                    if (id.isEmpty()) {
                        to.fail(ErrorCode.INVALID_GROUP_ID);
                    } else {
                        submit(id, CoordinatorAccess.READ, (protocol, _, _) -> protocol.describe(id), to);
                    }
                },
                id -> error -> failed(id, error, null),
                groups -> responder.reply(new ShareGroupDescribeResponse(
                        0,
                        groups.stream()
                                .map(group -> request.includeAuthorizedOperations() && group.errorCode() == 0
                                        ? group.toBuilder()
                                                .authorizedOperations(AuthorizedOperations.GROUP)
                                                .build()
                                        : group)
                                .toList())));
    }

    static Response describeError(ShareGroupDescribeRequest request, ErrorCode error, @Nullable String message) {
        return new ShareGroupDescribeResponse(
                0,
                request.groupIds().stream()
                        .map(id -> failed(id, error, message))
                        .toList());
    }

    private static DescribedGroup failed(String id, ErrorCode error, @Nullable String message) {
        return DescribedGroup.builder()
                .groupId(id)
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }
}
