package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicProtocol.WaitingJoin;
import io.odradek.broker.coordinator.group.shared.Groups;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A heartbeat of epoch 0 joins: a group may begin with it, or change its protocol. */
final class FirstHeartbeats {
    private final Groups groups;
    private final MemberIds ids;
    private final GroupCreation creation;
    private final Joins joins;
    private final ClassicJoins classicJoins;
    private final Rebalancer rebalancer;
    private final MemberTimers timers;

    FirstHeartbeats(
            Groups groups,
            MemberIds ids,
            GroupCreation creation,
            Joins joins,
            ClassicJoins classicJoins,
            Rebalancer rebalancer,
            MemberTimers timers) {
        this.groups = groups;
        this.ids = ids;
        this.creation = creation;
        this.joins = joins;
        this.classicJoins = classicJoins;
        this.rebalancer = rebalancer;
        this.timers = timers;
    }

    /** Returns who joined. */
    Member join(RequestOrigin from, ConsumerGroupHeartbeatRequest request, ClusterImage image, Now now, Effects out) {
        rebalancer.checkExpression(request.subscribedTopicRegex());
        String groupId = request.groupId();
        String memberId = request.memberId().isEmpty() ? ids.fresh() : request.memberId();
        @Nullable String instanceId = request.instanceId();
        List<WaitingJoin> waiting = creation.displace(groupId, instanceId, image, now, out);
        @Nullable ConsumerGroup found = creation.find(groupId);
        ConsumerGroup group = found == null ? creation.unborn(groupId) : found;
        @Nullable Member predecessor = Joins.predecessor(group, memberId, instanceId);
        joins.checkSize(groupId, group.size(), predecessor != null);
        if (predecessor != null && !predecessor.id().equals(memberId)) {
            MemberRules.checkReleased(group, predecessor);
        }
        String assignor = predecessor == null ? "" : rebalancer.assignor(group);
        boolean regroup = joins.join(group, memberId, predecessor, MemberDescription.joining(from, request), out)
                || !assignor.equals(rebalancer.assignor(group));
        ConsumerGroup joined = MemberRules.group(groups, groupId, memberId);
        Member member = MemberRules.find(joined, memberId, instanceId);
        joined.subscriptions().regexSubscribers().heard(member, from.visibility());
        rebalancer.advance(joined, member, regroup, Owned.NOTHING, image, now, out);
        timers.heard(joined, member, now);
        classicJoins.joinWaiting(joined, waiting, image, now, out);
        return member;
    }
}
