package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.share.ShareProtocol;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.broker.coordinator.group.streams.StreamsProtocol;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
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
 * What a coordinator is asked, one group at a time: requests that name several groups are taken
 * apart before. Buffers in a request are slices of its frame and valid until it is answered; what
 * is kept longer must be copied. A field that the version does not carry must not be set in an
 * answer.
 */
public interface GroupRequests {
    void joinGroup(RequestOrigin from, JoinGroupRequest request, ReplyTo<JoinGroupResponse> to, StepTime now, CoordinatorEffects out);

    void syncGroup(RequestOrigin from, SyncGroupRequest request, ReplyTo<SyncGroupResponse> to, StepTime now, CoordinatorEffects out);

    void heartbeat(RequestOrigin from, HeartbeatRequest request, ReplyTo<HeartbeatResponse> to, StepTime now, CoordinatorEffects out);

    void leaveGroup(
            RequestOrigin from, LeaveGroupRequest request, ReplyTo<LeaveGroupResponse> to, StepTime now, CoordinatorEffects out);

    void consumerGroupHeartbeat(
            RequestOrigin from,
            ConsumerGroupHeartbeatRequest request,
            ReplyTo<ConsumerGroupHeartbeatResponse> to,
            StepTime now,
            CoordinatorEffects out);

    /** Whatever is asked of share groups. */
    <R> void share(CoordinatorStep<ShareProtocol, R> step, ReplyTo<R> to, StepTime now, CoordinatorEffects out);

    /** Whatever is asked of streams groups. */
    <R> void streams(CoordinatorStep<StreamsProtocol, R> step, ReplyTo<R> to, StepTime now, CoordinatorEffects out);

    void offsetCommit(
            RequestOrigin from, OffsetCommitRequest request, ReplyTo<OffsetCommitResponse> to, StepTime now, CoordinatorEffects out);

    /**
     * Within a producer's transaction. Who does not claim to be a member may commit, whatever members
     * the group has: producers before KIP-447 do not know.
     */
    void transactionalCommit(
            RequestOrigin from, OffsetCommitRequest request, ReplyTo<OffsetCommitResponse> to, StepTime now, CoordinatorEffects out);

    /** In versions below 8 the one group is made of the request's own fields. */
    void offsetFetch(
            RequestOrigin from,
            OffsetFetchRequest.OffsetFetchRequestGroup request,
            boolean requireStable,
            ReplyTo<OffsetFetchResponse.OffsetFetchResponseGroup> to,
            StepTime now,
            CoordinatorEffects out);

    void offsetDelete(
            RequestOrigin from, OffsetDeleteRequest request, ReplyTo<OffsetDeleteResponse> to, StepTime now, CoordinatorEffects out);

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
