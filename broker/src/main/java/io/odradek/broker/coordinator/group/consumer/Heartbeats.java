package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.broker.coordinator.group.shared.GroupException;
import io.odradek.broker.coordinator.group.shared.GroupNumber;
import io.odradek.broker.coordinator.group.shared.Groups;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The one request of the consumer protocol: it joins, stays, acknowledges and leaves. */
final class Heartbeats {
    private final Groups groups;
    private final Targets targets;
    private final FirstHeartbeats firsts;
    private final Departures departures;
    private final Rebalancer rebalancer;
    private final MemberTimers timers;
    private final GroupNumber interval;

    Heartbeats(
            Groups groups,
            Targets targets,
            FirstHeartbeats firsts,
            Departures departures,
            Rebalancer rebalancer,
            MemberTimers timers,
            GroupNumber interval) {
        this.groups = groups;
        this.targets = targets;
        this.firsts = firsts;
        this.departures = departures;
        this.rebalancer = rebalancer;
        this.timers = timers;
        this.interval = interval;
    }

    /**
     * @throws GroupException if it is refused; nothing has changed then
     */
    ConsumerGroupHeartbeatResponse heartbeat(
            RequestOrigin from, ConsumerGroupHeartbeatRequest request, ClusterImage image, Now now, Effects out) {
        HeartbeatRules.check(from.apiVersion(), request, targets.names());
        return switch (request.memberEpoch()) {
            case Current.LEFT, Current.AWAY -> leave(request, image, now, out);
            case 0 -> answer(request.groupId(), firsts.join(from, request, image, now, out), image, true);
            default -> stay(from, request, image, now, out);
        };
    }

    private ConsumerGroupHeartbeatResponse stay(
            RequestOrigin from, ConsumerGroupHeartbeatRequest request, ClusterImage image, Now now, Effects out) {
        ConsumerGroup group = MemberRules.group(groups, request.groupId(), request.memberId());
        Member member = MemberRules.find(group, request.memberId(), request.instanceId());
        if (member.isClassic()) {
            throw MemberRules.unknown(request.groupId(), request.memberId());
        }
        Owned owned = owned(request.topicPartitions());
        MemberRules.checkEpoch(member, request.memberEpoch(), owned);
        rebalancer.checkExpression(request.subscribedTopicRegex());
        ConsumerGroupMemberMetadataValue before = member.metadata();
        ConsumerGroupMemberMetadataValue after = MemberDescription.updated(before, from, request);
        boolean regroup = false;
        if (!after.equals(before)) {
            String assignor = rebalancer.assignor(group);
            out.append(Records.member(group.groupId(), member.id(), after));
            regroup = MemberDescription.asksForOther(before, after) || !assignor.equals(rebalancer.assignor(group));
        }
        boolean mustTell = request.memberEpoch() != member.epoch() || isFull(request);
        group.subscriptions().regexSubscribers().heard(member, from.visibility());
        boolean changed = rebalancer.advance(group, member, regroup, owned, image, now, out);
        timers.heard(group, member, now);
        return answer(group.groupId(), member, image, mustTell || changed);
    }

    private ConsumerGroupHeartbeatResponse leave(
            ConsumerGroupHeartbeatRequest request, ClusterImage image, Now now, Effects out) {
        ConsumerGroup group = MemberRules.group(groups, request.groupId(), request.memberId());
        Member member = MemberRules.find(group, request.memberId(), request.instanceId());
        if (request.memberEpoch() == Current.AWAY) {
            departures.away(group, member, now, out);
        } else {
            departures.remove(group, List.of(member), image, now, out);
        }
        return new ConsumerGroupHeartbeatResponse(
                0, ErrorCode.NONE.code(), null, member.id(), request.memberEpoch(), 0, null);
    }

    /** A member that says everything wants to hear everything. */
    private static boolean isFull(ConsumerGroupHeartbeatRequest request) {
        return request.rebalanceTimeoutMs() != -1
                && (request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null)
                && request.topicPartitions() != null;
    }

    private static Owned owned(@Nullable List<ConsumerGroupHeartbeatRequest.TopicPartitions> claims) {
        if (claims == null) {
            return Owned.UNSAID;
        }
        return Owned.said(test -> {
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

    private ConsumerGroupHeartbeatResponse answer(
            String groupId, Member member, ClusterImage image, boolean withAssignment) {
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
