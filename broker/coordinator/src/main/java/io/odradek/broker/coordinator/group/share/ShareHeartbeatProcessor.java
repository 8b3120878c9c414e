package io.odradek.broker.coordinator.group.share;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.MetadataHash;
import io.odradek.broker.coordinator.group.common.PartitionRacks;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.common.ShareGroupSettings;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.ShareGroupCurrentMemberAssignmentValue;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataKey;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ShareGroupMetadataKey;
import io.odradek.wire.coordinator.ShareGroupMetadataValue;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberValue;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMetadataValue;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Handles ShareGroupHeartbeat, with which a member joins, renews its session and leaves. */
record ShareHeartbeatProcessor(ShareGroupSettings settings, GroupTable groups, CoordinatorTimers timers) {
    private static final int JOIN = 0;
    private static final int LEAVE = -1;

    private record Session(String groupId, String memberId) {}

    /**
     * @throws GroupException if the request is rejected; nothing has changed then
     */
    ShareGroupHeartbeatResponse heartbeat(
            RequestOrigin from,
            ShareGroupHeartbeatRequest request,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        check(request);
        String id = request.memberId();
        if (request.memberEpoch() == JOIN) {
            groups.checkJoin(request.groupId(), id, null, request.size(from.apiVersion()));
        } else if (request.memberEpoch() != LEAVE && request.subscribedTopicNames() != null) {
            groups.memory().checkUpdate(request.groupId(), request.size(from.apiVersion()));
        }
        ShareGroup group = request.memberEpoch() == JOIN ? groupToJoin(request, out) : validatedGroup(request);
        var response = ShareGroupHeartbeatResponse.builder().memberId(id);
        if (request.memberEpoch() == LEAVE) {
            remove(group, id, GroupEvents.LEFT, now, out);
            return response.memberEpoch(LEAVE).build();
        }
        @Nullable ShareMember before = group.members().get(id);
        ShareGroupMemberMetadataValue previous = (before == null ? ShareMember.NEW : before).metadata();
        var updated = new ShareGroupMemberMetadataValue(
                request.rackId() == null ? previous.rackId() : request.rackId(),
                from.clientId(),
                from.clientHost(),
                Objects.requireNonNullElse(request.subscribedTopicNames(), previous.subscribedTopicNames()));
        if (!updated.equals(previous)) {
            out.append(CoordinatorRecord.of(new ShareGroupMemberMetadataKey(group.groupId(), id), updated, 0));
        }
        boolean resubscribed = !updated.subscribedTopicNames().equals(previous.subscribedTopicNames());
        if (before == null) {
            new GroupEvents(group.groupId(), out).joined(describe(id, updated), null);
        } else if (resubscribed) {
            new GroupEvents(group.groupId(), out)
                    .subscriptionChanged(
                            GroupEvents.subscription(id, previous.subscribedTopicNames(), null),
                            GroupEvents.subscription(id, updated.subscribedTopicNames(), null));
        }
        rebalance(group, resubscribed, image, now, out);
        ShareMember member = member(group, id);
        if (member.epoch() != group.assignmentEpoch()) {
            var key = new ShareGroupCurrentMemberAssignmentKey(group.groupId(), id);
            out.append(CoordinatorRecord.of(key, member.reconciled(group.assignmentEpoch()), 0));
        }
        renewSession(group, id, image, now);
        if (request.memberEpoch() != group.assignmentEpoch() || request.subscribedTopicNames() != null) {
            response.assignment(new ShareGroupHeartbeatResponse.Assignment(member.target().topicPartitions().stream()
                    .map(topic -> new ShareGroupHeartbeatResponse.TopicPartitions(topic.topicId(), topic.partitions()))
                    .toList()));
        }
        return response.memberEpoch(group.assignmentEpoch())
                .heartbeatIntervalMs(settings.heartbeatIntervalMs().of(image, group.groupId()))
                .build();
    }

    private static String describe(String id, ShareGroupMemberMetadataValue metadata) {
        return GroupEvents.member(id, null, metadata.clientId(), metadata.clientHost());
    }

    private static void check(ShareGroupHeartbeatRequest request) {
        @Nullable List<String> topics = request.subscribedTopicNames();
        if (request.groupId().isBlank() || request.memberId().isBlank()) {
            throw new GroupException(ErrorCode.INVALID_REQUEST, "GroupId and MemberId must not be empty.");
        }
        if (request.rackId() != null && request.rackId().isBlank()) {
            throw new GroupException(ErrorCode.INVALID_REQUEST, "RackId must be null or non-empty.");
        }
        if (request.memberEpoch() < LEAVE) {
            throw new GroupException(ErrorCode.INVALID_REQUEST, "Invalid member epoch " + request.memberEpoch() + ".");
        }
        if (request.memberEpoch() == JOIN && (topics == null || topics.isEmpty())) {
            throw new GroupException(
                    ErrorCode.INVALID_REQUEST,
                    "A member that joins a share group must subscribe to at least one topic.");
        }
    }

    private ShareGroup groupToJoin(ShareGroupHeartbeatRequest request, CoordinatorEffects out) {
        ShareGroup group = findOrCreate(request.groupId(), out);
        if (group.size() >= settings.maxSize() && !group.members().containsKey(request.memberId())) {
            throw new GroupException(
                    ErrorCode.GROUP_MAX_SIZE_REACHED,
                    "Share group %s has reached its limit of %d members (group.share.max.size)."
                            .formatted(group.groupId(), group.size()));
        }
        return group;
    }

    /** @throws GroupException if the id is that of another kind of group */
    ShareGroup findOrCreate(String groupId, CoordinatorEffects out) {
        if (groups.find(groupId) == null) {
            groups.memory().checkNewGroup(groupId);
            out.append(epoch(groupId, 1, 0));
            out.append(assignmentEpoch(groupId, 1, 0));
        }
        return find(groupId);
    }

    /** @throws GroupException if there is no such share group */
    ShareGroup find(String groupId) {
        return switch (groups.find(groupId)) {
            case ShareGroup group -> group;
            case null -> throw new GroupException(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found.");
            default ->
                throw new GroupException(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a share group.");
        };
    }

    private ShareGroup validatedGroup(ShareGroupHeartbeatRequest request) {
        if (groups.find(request.groupId()) == null) {
            // GROUP_ID_NOT_FOUND would be fatal to the consumer; this error makes it rejoin.
            throw unknown(request.groupId(), request.memberId());
        }
        ShareGroup group = find(request.groupId());
        ShareGroupCurrentMemberAssignmentValue current =
                member(group, request.memberId()).current();
        int sentEpoch = request.memberEpoch();
        if (sentEpoch != LEAVE && sentEpoch != current.memberEpoch() && sentEpoch != current.previousMemberEpoch()) {
            throw new GroupException(
                    ErrorCode.FENCED_MEMBER_EPOCH,
                    "The member is at epoch %d, not %d: it must rejoin.".formatted(current.memberEpoch(), sentEpoch));
        }
        return group;
    }

    private static ShareMember member(ShareGroup group, String id) {
        @Nullable ShareMember member = group.members().get(id);
        if (member == null) {
            throw unknown(group.groupId(), id);
        }
        return member;
    }

    private static GroupException unknown(String groupId, String id) {
        return new GroupException(
                ErrorCode.UNKNOWN_MEMBER_ID, "Member %s is not a member of group %s.".formatted(id, groupId));
    }

    /** Topic changes take effect at the next heartbeat, because no member could learn of them earlier. */
    private void rebalance(
            ShareGroup group, boolean bumpEpoch, ClusterImage image, StepTime now, CoordinatorEffects out) {
        if (bumpEpoch || (group.needsMetadataCheck(image) && metadataHash(group, image) != group.metadataHash())) {
            new GroupEvents(group.groupId(), out)
                    .rebalanceStarted(group, group.epoch(), GroupEvents.MEMBERS_OR_METADATA);
            ShareGroupTopics.add(group, group.subscriptions(), image, out);
            out.append(epoch(group.groupId(), group.epoch() + 1, metadataHash(group, image)));
        }
        if (group.isAssignmentDue(settings.assignmentInterval(), image, now.wallMs())) {
            SimpleAssignor.assign(group, image).forEach((id, partitions) -> {
                if (!partitions.equals(member(group, id).target().topicPartitions())) {
                    out.append(CoordinatorRecord.of(
                            new ShareGroupTargetAssignmentMemberKey(group.groupId(), id),
                            new ShareGroupTargetAssignmentMemberValue(List.copyOf(partitions)),
                            0));
                }
            });
            out.append(assignmentEpoch(group.groupId(), group.epoch(), now.wallMs()));
            new GroupEvents(group.groupId(), out).rebalanceCompleted(group, group.epoch());
        }
    }

    /** Also changes when an added partition becomes assignable. */
    private static long metadataHash(ShareGroup group, ClusterImage image) {
        return MetadataHash.of(group.subscriptions(), image)
                + (SimpleAssignor.hasRacks(group) ? new PartitionRacks(image, true).hash(group.subscriptions()) : 0)
                + group.initializing().values().stream()
                        .mapToLong(topic -> topic.partitions().size())
                        .sum();
    }

    void renewSession(ShareGroup group, String id, ClusterImage image, StepTime now) {
        timers.set(
                new Session(group.groupId(), id),
                now.monotonicMs() + settings.sessionTimeoutMs().of(image, group.groupId()),
                (then, out) -> remove(group, id, GroupEvents.SESSION_TIMEOUT, then, out));
    }

    private void remove(ShareGroup group, String id, Cause cause, StepTime now, CoordinatorEffects out) {
        GroupEvents events = new GroupEvents(group.groupId(), out);
        events.left(
                describe(id, group.members().getOrDefault(id, ShareMember.NEW).metadata()), cause);
        timers.cancel(new Session(group.groupId(), id));
        ShareMember.tombstones(group.groupId(), id).forEach(out::append);
        events.rebalanceStarted(group, group.epoch(), GroupEvents.MEMBERS_OR_METADATA);
        out.append(epoch(group.groupId(), group.epoch() + 1, group.metadataHash()));
        if (group.isEmpty()) {
            out.append(assignmentEpoch(group.groupId(), group.epoch(), now.wallMs()));
        }
    }

    private static CoordinatorRecord epoch(String groupId, int epoch, long hash) {
        return CoordinatorRecord.of(new ShareGroupMetadataKey(groupId), new ShareGroupMetadataValue(epoch, hash), 0);
    }

    private static CoordinatorRecord assignmentEpoch(String groupId, int epoch, long wallMs) {
        return CoordinatorRecord.of(
                new ShareGroupTargetAssignmentMetadataKey(groupId),
                new ShareGroupTargetAssignmentMetadataValue(epoch, wallMs),
                0);
    }
}
