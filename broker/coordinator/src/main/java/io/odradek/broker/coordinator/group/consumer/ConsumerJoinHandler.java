package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicProtocol.WaitingJoin;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles a ConsumerGroupHeartbeat with epoch 0, which joins a group and may create it or upgrade it from the classic
 * protocol.
 */
record ConsumerJoinHandler(
        GroupTable groups,
        MemberIdGenerator ids,
        ConsumerGroupFactory creation,
        ConsumerMemberAdmission admission,
        ClassicMemberJoinHandler classicJoins,
        ConsumerRebalancer rebalancer,
        ConsumerMemberTimers timers) {

    /** Returns the member that joined. */
    ConsumerGroupMember join(
            RequestOrigin from,
            ConsumerGroupHeartbeatRequest request,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        rebalancer.checkExpression(request.subscribedTopicRegex());
        String groupId = request.groupId();
        String memberId = request.memberId().isEmpty() ? ids.generate() : request.memberId();
        @Nullable String instanceId = request.instanceId();
        List<WaitingJoin> waiting = creation.convertExisting(groupId, instanceId, image, now, out);
        @Nullable ConsumerGroup found = creation.find(groupId);
        ConsumerGroup group = found == null ? creation.newGroup(groupId) : found;
        @Nullable ConsumerGroupMember predecessor = ConsumerMemberAdmission.predecessor(group, memberId, instanceId);
        admission.checkSize(groupId, group.size(), predecessor != null);
        if (predecessor != null && !predecessor.id().equals(memberId)) {
            ConsumerMemberValidator.checkReleased(group, predecessor);
        }
        String assignor = predecessor == null ? "" : rebalancer.assignor(group);
        boolean bumpEpoch =
                admission.join(group, memberId, predecessor, ConsumerMemberMetadata.joining(from, request), out)
                        || !assignor.equals(rebalancer.assignor(group));
        ConsumerGroup joined = ConsumerMemberValidator.group(groups, groupId, memberId);
        ConsumerGroupMember member = ConsumerMemberValidator.find(joined, memberId, instanceId);
        joined.subscriptions().regexSubscribers().onHeartbeat(member, from.visibility());
        rebalancer.advance(joined, member, bumpEpoch, OwnedPartitions.NONE, image, now, out);
        timers.renewSession(joined, member, now);
        classicJoins.joinWaiting(joined, waiting, image, now, out);
        return member;
    }
}
