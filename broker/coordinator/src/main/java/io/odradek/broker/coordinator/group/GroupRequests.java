package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.share.ShareProtocol;
import io.odradek.broker.coordinator.group.streams.StreamsProtocol;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupDescribeResponse;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import io.odradek.wire.message.DescribeGroupsResponse;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupResponse;
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListGroupsResponse;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.OffsetDeleteRequest;
import io.odradek.wire.message.OffsetDeleteResponse;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchResponse;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupResponse;
import java.util.List;

/**
 * The requests that a group coordinator serves, one group at a time: the caller splits requests that name several
 * groups. Buffers in a request are slices of its frame and valid until the response is sent; anything retained longer
 * must be copied. A response must not set a field that its version does not carry.
 */
public interface GroupRequests {
    void joinGroup(
            RequestOrigin from,
            JoinGroupRequest request,
            ReplyTo<JoinGroupResponse> to,
            StepTime now,
            CoordinatorEffects out);

    void syncGroup(
            RequestOrigin from,
            SyncGroupRequest request,
            ReplyTo<SyncGroupResponse> to,
            StepTime now,
            CoordinatorEffects out);

    void heartbeat(
            RequestOrigin from,
            HeartbeatRequest request,
            ReplyTo<HeartbeatResponse> to,
            StepTime now,
            CoordinatorEffects out);

    void leaveGroup(
            RequestOrigin from,
            LeaveGroupRequest request,
            ReplyTo<LeaveGroupResponse> to,
            StepTime now,
            CoordinatorEffects out);

    void consumerGroupHeartbeat(
            RequestOrigin from,
            ConsumerGroupHeartbeatRequest request,
            ReplyTo<ConsumerGroupHeartbeatResponse> to,
            StepTime now,
            CoordinatorEffects out);

    /** Runs a request against the share groups. */
    <R> void share(CoordinatorStep<ShareProtocol, R> step, ReplyTo<R> to, StepTime now, CoordinatorEffects out);

    /** Runs a request against the streams groups. */
    <R> void streams(CoordinatorStep<StreamsProtocol, R> step, ReplyTo<R> to, StepTime now, CoordinatorEffects out);

    void offsetCommit(
            RequestOrigin from,
            OffsetCommitRequest request,
            ReplyTo<OffsetCommitResponse> to,
            StepTime now,
            CoordinatorEffects out);

    /**
     * Commits offsets within a producer's transaction. A request without member information is accepted even if the
     * group has members, because producers before KIP-447 do not send it.
     */
    void transactionalCommit(
            RequestOrigin from,
            OffsetCommitRequest request,
            ReplyTo<OffsetCommitResponse> to,
            StepTime now,
            CoordinatorEffects out);

    /** Below version 8, the caller builds the single group from the request's top-level fields. */
    void offsetFetch(
            RequestOrigin from,
            OffsetFetchRequest.OffsetFetchRequestGroup request,
            boolean requireStable,
            ReplyTo<OffsetFetchResponse.OffsetFetchResponseGroup> to,
            StepTime now,
            CoordinatorEffects out);

    void offsetDelete(
            RequestOrigin from,
            OffsetDeleteRequest request,
            ReplyTo<OffsetDeleteResponse> to,
            StepTime now,
            CoordinatorEffects out);

    void listGroups(
            RequestOrigin from,
            ListGroupsRequest request,
            ReplyTo<List<ListGroupsResponse.ListedGroup>> to,
            StepTime now,
            CoordinatorEffects out);

    void describeGroup(
            RequestOrigin from,
            String groupId,
            ReplyTo<DescribeGroupsResponse.DescribedGroup> to,
            StepTime now,
            CoordinatorEffects out);

    void describeConsumerGroup(
            RequestOrigin from,
            String groupId,
            ReplyTo<ConsumerGroupDescribeResponse.DescribedGroup> to,
            StepTime now,
            CoordinatorEffects out);

    void deleteGroup(RequestOrigin from, String groupId, ReplyTo<ErrorCode> to, StepTime now, CoordinatorEffects out);
}
