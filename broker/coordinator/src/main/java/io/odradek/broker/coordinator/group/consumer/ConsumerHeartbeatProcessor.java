package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.BoundedGroupConfig;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.consumer.ConsumerLeaveHandler.Departure;
import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Handles ConsumerGroupHeartbeat, with which a member joins, renews its session, acknowledges assignments and leaves.
 */
record ConsumerHeartbeatProcessor(
        GroupTable groups,
        ConsumerTargetAssigner targetAssigner,
        ConsumerJoinHandler joinHandler,
        ConsumerLeaveHandler leaveHandler,
        ConsumerRebalancer rebalancer,
        ConsumerMemberTimers timers,
        BoundedGroupConfig interval) {

    /**
     * @throws GroupException if the request is rejected; nothing has changed then
     */
    ConsumerGroupHeartbeatResponse heartbeat(
            RequestOrigin from,
            ConsumerGroupHeartbeatRequest request,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        ConsumerHeartbeatValidator.check(from.apiVersion(), request, targetAssigner.names());
        return switch (request.memberEpoch()) {
            case ConsumerCurrentAssignment.LEAVE_EPOCH, ConsumerCurrentAssignment.LEAVE_STATIC_EPOCH ->
                leave(request, image, now, out);
            case 0 -> buildResponse(request.groupId(), joinHandler.join(from, request, image, now, out), image, true);
            default -> regularHeartbeat(from, request, image, now, out);
        };
    }

    private ConsumerGroupHeartbeatResponse regularHeartbeat(
            RequestOrigin from,
            ConsumerGroupHeartbeatRequest request,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        ConsumerGroup group = ConsumerMemberValidator.group(groups, request.groupId(), request.memberId());
        ConsumerGroupMember member = ConsumerMemberValidator.find(group, request.memberId(), request.instanceId());
        if (member.isClassic()) {
            throw ConsumerMemberValidator.unknown(request.groupId(), request.memberId());
        }
        OwnedPartitions owned = owned(request.topicPartitions());
        ConsumerMemberValidator.checkEpoch(member, request.memberEpoch(), owned);
        rebalancer.checkExpression(request.subscribedTopicRegex());
        ConsumerGroupMemberMetadataValue before = member.metadata();
        ConsumerGroupMemberMetadataValue after = ConsumerMemberMetadata.updated(before, from, request);
        boolean bumpEpoch = false;
        if (!after.equals(before)) {
            String assignor = rebalancer.assignor(group);
            out.append(ConsumerGroupRecords.member(group.groupId(), member.id(), after));
            bumpEpoch = ConsumerMemberMetadata.reportSubscription(
                            new GroupEvents(group.groupId(), out), member.id(), before, after)
                    || !assignor.equals(rebalancer.assignor(group));
        }
        boolean mustSendAssignment = request.memberEpoch() != member.epoch() || isFull(request);
        group.subscriptions().regexSubscribers().onHeartbeat(member, from.visibility());
        boolean changed = rebalancer.advance(group, member, bumpEpoch, owned, image, now, out);
        timers.renewSession(group, member, now);
        return buildResponse(group.groupId(), member, image, mustSendAssignment || changed);
    }

    private ConsumerGroupHeartbeatResponse leave(
            ConsumerGroupHeartbeatRequest request, ClusterImage image, StepTime now, CoordinatorEffects out) {
        ConsumerGroup group = ConsumerMemberValidator.group(groups, request.groupId(), request.memberId());
        ConsumerGroupMember member = ConsumerMemberValidator.find(group, request.memberId(), request.instanceId());
        if (request.memberEpoch() == ConsumerCurrentAssignment.LEAVE_STATIC_EPOCH) {
            leaveHandler.leaveTemporarily(group, member, now, out);
        } else {
            leaveHandler.remove(group, List.of(new Departure(member, GroupEvents.LEFT)), image, now, out);
        }
        return new ConsumerGroupHeartbeatResponse(
                0, ErrorCode.NONE.code(), null, member.id(), request.memberEpoch(), 0, null);
    }

    /** A request with all fields set always gets the assignment in its response. */
    private static boolean isFull(ConsumerGroupHeartbeatRequest request) {
        return request.rebalanceTimeoutMs() != -1
                && (request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null)
                && request.topicPartitions() != null;
    }

    private static OwnedPartitions owned(@Nullable List<ConsumerGroupHeartbeatRequest.TopicPartitions> claims) {
        if (claims == null) {
            return OwnedPartitions.UNREPORTED;
        }
        return OwnedPartitions.reported(test -> {
            for (var topic : claims) {
                for (int partition : topic.partitions()) {
                    if (!test.test(topic.topicId(), partition)) {
                        return false;
                    }
                }
            }
            return true;
        });
    }

    private ConsumerGroupHeartbeatResponse buildResponse(
            String groupId, ConsumerGroupMember member, ClusterImage image, boolean withAssignment) {
        return new ConsumerGroupHeartbeatResponse(
                0,
                ErrorCode.NONE.code(),
                null,
                member.id(),
                member.epoch(),
                interval.of(image, groupId),
                withAssignment ? assignment(member.current().assigned()) : null);
    }

    private static ConsumerGroupHeartbeatResponse.Assignment assignment(PartitionSet partitions) {
        List<ConsumerGroupHeartbeatResponse.TopicPartitions> topics = new ArrayList<>();
        for (UUID topic : partitions.topics()) {
            topics.add(new ConsumerGroupHeartbeatResponse.TopicPartitions(topic, partitions.partitions(topic)));
        }
        return new ConsumerGroupHeartbeatResponse.Assignment(topics);
    }
}
