package io.odradek.broker.api.share;

import io.odradek.broker.api.Answer;
import io.odradek.broker.api.Authorized;
import io.odradek.broker.api.Gather;
import io.odradek.broker.api.group.Origins;
import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.share.ShareProtocol;
import io.odradek.broker.coordinator.group.share.ShareProtocol.Topics;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.broker.coordinator.runtime.Access;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.Step;
import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
import io.odradek.broker.queue.Queues;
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

/** ShareGroupHeartbeat and ShareGroupDescribe, and what others ask group coordinators of share groups. Thread-safe. */
public record ShareGroups(
        Coordinators<? extends GroupRequests> coordinators,
        @Nullable Queues queues) {
    /** Without share coordinators: partitions that are added to a topic are not assigned. */
    public ShareGroups(Coordinators<? extends GroupRequests> coordinators) {
        this(coordinators, null);
    }

    private record Heartbeat(ShareGroupHeartbeatResponse response, List<ShareKey> toInitialize) {}

    /** One step of the protocol. */
    interface Decision<R> {
        R of(ShareProtocol protocol, Now now, Effects out);
    }

    private <R> void ask(String groupId, Access access, Decision<R> decision, ReplyTo<R> to) {
        Step<ShareProtocol, R> step = (protocol, reply, now, out) -> out.reply(reply, decision.of(protocol, now, out));
        Step<GroupRequests, R> whole = (groups, reply, now, out) -> groups.share(step, reply, now, out);
        coordinators.ask(groupId, access, whole, to);
    }

    /** @param then told on any shard */
    void topics(String groupId, Access access, Decision<Topics> decision, Consumer<Topics> then) {
        if (groupId.isEmpty()) {
            then.accept(Topics.refused(ErrorCode.INVALID_GROUP_ID));
        } else {
            ask(groupId, access, decision, new Answer<>(then, Topics::refused));
        }
    }

    void heartbeat(RequestContext context, ShareGroupHeartbeatRequest request, Responder responder) {
        RequestOrigin from = Origins.of(context);
        ask(
                request.groupId(),
                Access.WRITE,
                (protocol, now, out) -> new Heartbeat(
                        protocol.heartbeat(from, request, now, out),
                        protocol.claimInitialization(request.groupId(), now)),
                new Answer<Heartbeat>(
                        heartbeat -> {
                            if (queues != null && !heartbeat.toInitialize.isEmpty()) {
                                new AddedPartitions(this, queues).initialize(request.groupId(), heartbeat.toInitialize);
                            }
                            responder.reply(heartbeat.response);
                        },
                        error -> new Heartbeat(heartbeatRefusal(request, error, null), List.of())));
    }

    static ShareGroupHeartbeatResponse heartbeatRefusal(
            ShareGroupHeartbeatRequest request, ErrorCode error, @Nullable String message) {
        return ShareGroupHeartbeatResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    void describe(RequestContext context, ShareGroupDescribeRequest request, Responder responder) {
        Gather.<String, DescribedGroup>each(
                request.groupIds(),
                (id, to) -> {
                    if (id.isEmpty()) {
                        to.fail(ErrorCode.INVALID_GROUP_ID);
                    } else {
                        ask(id, Access.READ, (protocol, _, _) -> protocol.describe(id), to);
                    }
                },
                id -> error -> failed(id, error, null),
                groups -> responder.reply(new ShareGroupDescribeResponse(
                        0,
                        groups.stream()
                                .map(group -> request.includeAuthorizedOperations() && group.errorCode() == 0
                                        ? group.toBuilder()
                                                .authorizedOperations(Authorized.GROUP)
                                                .build()
                                        : group)
                                .toList())));
    }

    static Response describeRefusal(ShareGroupDescribeRequest request, ErrorCode error, @Nullable String message) {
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
