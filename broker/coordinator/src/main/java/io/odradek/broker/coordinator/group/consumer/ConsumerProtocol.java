package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicProtocol;
import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.event.Cause;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.message.ConsumerGroupDescribeResponse;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupResponse;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupResponse;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The consumer groups (KIP-848) of one coordinator. Pure; confined to its coordinator.
 *
 * <p>The caller must replay each appended record here immediately. Classic requests are routed here if their group is a
 * consumer group with members.
 */
public final class ConsumerProtocol {
    private final GroupTable groups;
    private final TopicSubscriberIndex index = new TopicSubscriberIndex();
    private final RegexResolver regexes;
    private final ConsumerGroupReplay replay;
    private final ConsumerMemberTimers timers;
    private final ConsumerTargetAssigner targetAssigner;
    private final ConsumerLeaveHandler leaveHandler;
    private final ConsumerHeartbeatProcessor heartbeats;
    private final ClassicMemberJoinHandler classicJoins;
    private final ClassicMemberHandler classicMembers;
    private ClusterImage image = ClusterImage.EMPTY;

    /**
     * @param classic the protocol from which groups are upgraded and to which they are downgraded
     */
    public ConsumerProtocol(
            GroupSettings settings,
            GroupTable groups,
            CoordinatorTimers timers,
            RandomGenerator random,
            ClassicProtocol classic) {
        GroupSettings.Consumer consumerSettings = settings.consumer();
        this.groups = groups;
        this.regexes = new RegexResolver(consumerSettings.regexRefreshIntervalMs());
        this.replay = new ConsumerGroupReplay(groups, index, regexes);
        this.timers = new ConsumerMemberTimers(
                timers, group -> consumerSettings.sessionTimeout().of(image, group), this::expire);
        this.targetAssigner = new ConsumerTargetAssigner(consumerSettings.assignors());
        MemberIdGenerator ids = new MemberIdGenerator(random);
        ConsumerRebalancer rebalancer =
                new ConsumerRebalancer(targetAssigner, regexes, this.timers, consumerSettings.assignmentInterval());
        ConsumerGroupDowngrade downgrade = new ConsumerGroupDowngrade(settings, classic, this.timers);
        this.leaveHandler = new ConsumerLeaveHandler(groups, rebalancer, this.timers, downgrade);
        ConsumerMemberAdmission admission = new ConsumerMemberAdmission(this.timers, consumerSettings.maxSize());
        this.classicJoins = new ClassicMemberJoinHandler(ids, admission, rebalancer, this.timers, downgrade, classic);
        this.classicMembers = new ClassicMemberHandler(rebalancer, leaveHandler, this.timers);
        ConsumerGroupUpgrade upgrade = new ConsumerGroupUpgrade(consumerSettings.migration());
        ConsumerGroupFactory creation =
                new ConsumerGroupFactory(groups, index, regexes, admission, upgrade, classic, this.timers);
        ConsumerJoinHandler joinHandler =
                new ConsumerJoinHandler(groups, ids, creation, admission, classicJoins, rebalancer, this.timers);
        this.heartbeats = new ConsumerHeartbeatProcessor(
                groups,
                targetAssigner,
                joinHandler,
                leaveHandler,
                rebalancer,
                this.timers,
                consumerSettings.heartbeatInterval());
    }

    /** Whether records of the key are for {@link #replay}. */
    public static boolean handles(CoordinatorKey key) {
        return ConsumerGroupReplay.handles(key);
    }

    /** A record of types 3 to 8 or 16. */
    public void replay(CoordinatorRecord record) {
        replay.replay(record);
    }

    /** Restarts all sessions, so that no member is fenced for the time that a failover took. */
    public void loaded(ClusterImage now, StepTime at) {
        image = now;
        for (Group group : groups.all()) {
            if (group instanceof ConsumerGroup consumers) {
                consumers.loadedAt(at.wallMs());
                for (ConsumerGroupMember member : consumers.members()) {
                    timers.renewSession(consumers, member, at);
                    timers.updateRevocationTimer(consumers, member, at);
                }
            }
        }
    }

    /**
     * The cost is proportional to the changed topics, the groups that subscribe to them and the regular expressions.
     */
    public void onMetadata(ClusterImage now, ImageDelta delta) {
        image = now;
        for (ImageDelta.TopicDelta topic : delta.topics().values()) {
            if (topic.kind() != ImageDelta.Kind.CHANGED || hasOtherReplicas(topic)) {
                index.subscribersOf(topic.name()).forEach(ConsumerGroup::metadataChanged);
            }
        }
        regexes.onMetadata(now, delta.topics().values());
    }

    /** Leader and ISR changes are irrelevant here; only added partitions and the replicas' racks matter. */
    private static boolean hasOtherReplicas(ImageDelta.TopicDelta topic) {
        return topic.partitions().stream().anyMatch(ImageDelta.PartitionDelta::changesReplicas);
    }

    public void heartbeat(
            RequestOrigin from,
            ConsumerGroupHeartbeatRequest request,
            ReplyTo<ConsumerGroupHeartbeatResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        ConsumerGroupHeartbeatResponse response;
        try {
            if (request.memberEpoch() == 0) {
                groups.checkJoin(
                        request.groupId(), request.memberId(), request.instanceId(), request.size(from.apiVersion()));
            } else if (request.memberEpoch() > 0 && request.subscribedTopicNames() != null) {
                groups.memory().checkUpdate(request.groupId(), request.size(from.apiVersion()));
            }
            response = heartbeats.heartbeat(from, request, image, now, out);
        } catch (GroupException e) {
            response = new ConsumerGroupHeartbeatResponse(0, e.error().code(), e.getMessage(), null, 0, 0, null);
        }
        out.reply(to, response);
    }

    /**
     * A classic member joins a consumer group that has members.
     *
     * @throws GroupException if the request is rejected; no response has been sent then
     */
    public void joinGroup(
            ConsumerGroup group,
            RequestOrigin from,
            JoinGroupRequest request,
            ReplyTo<JoinGroupResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        classicJoins.join(group, from, request, to, image, now, out);
    }

    /**
     * @throws GroupException if the request is rejected; no response has been sent then
     */
    public void syncGroup(
            ConsumerGroup group,
            SyncGroupRequest request,
            ReplyTo<SyncGroupResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        out.reply(to, classicMembers.sync(group, request, image, now));
    }

    /**
     * @throws GroupException if the request is rejected; no response has been sent then
     */
    public void heartbeat(
            ConsumerGroup group,
            HeartbeatRequest request,
            ReplyTo<HeartbeatResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        ErrorCode error = classicMembers.heartbeat(group, request, image, now, out);
        out.reply(to, HeartbeatResponse.builder().errorCode(error.code()).build());
    }

    public void leaveGroup(
            ConsumerGroup group,
            RequestOrigin from,
            LeaveGroupRequest request,
            ReplyTo<LeaveGroupResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        out.reply(to, classicMembers.leave(group, from, request, image, now, out));
    }

    /** The result must be sent through {@link CoordinatorEffects#reply}, like any other response. */
    public ConsumerGroupDescribeResponse.DescribedGroup describe(String groupId, short apiVersion) {
        @Nullable Group found = groups.find(groupId);
        if (found instanceof ConsumerGroup group) {
            return ConsumerGroupDescriber.of(
                    group, targetAssigner.preferred(group).name(), apiVersion, image);
        }
        return ConsumerGroupDescriber.notFound(
                groupId,
                found == null
                        ? "group " + groupId + " does not exist"
                        : "group " + groupId + " is not a consumer group");
    }

    private void expire(String groupId, String memberId, Cause cause, StepTime now, CoordinatorEffects out) {
        leaveHandler.expire(groupId, memberId, cause, image, now, out);
    }
}
