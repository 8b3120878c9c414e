package io.odradek.broker.coordinator.group.share;

import io.odradek.broker.coordinator.group.shared.Group;
import io.odradek.broker.coordinator.group.shared.GroupException;
import io.odradek.broker.coordinator.group.shared.Groups;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.broker.coordinator.group.shared.ShareGroupSettings;
import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.runtime.Timers;
import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.CoordinatorValue;
import io.odradek.wire.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataKey;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ShareGroupMetadataKey;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataKey;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.odradek.wire.message.ShareGroupDescribeResponse;
import io.odradek.wire.message.ShareGroupDescribeResponse.DescribedGroup;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The share groups of one coordinator. Confined to it. Whoever calls must see to it that each appended record is at
 * once replayed here.
 */
public final class ShareProtocol {
    private final Groups groups;
    private final ShareHeartbeats heartbeats;
    private ClusterImage image = ClusterImage.EMPTY;

    public ShareProtocol(ShareGroupSettings settings, Groups groups, Timers timers) {
        this.groups = groups;
        this.heartbeats = new ShareHeartbeats(settings, groups, timers);
    }

    /** Returns false, having done nothing, if the record is not of a share group. */
    public boolean replay(CoordinatorRecord record) {
        switch (record.key()) {
            case ShareGroupMetadataKey(String group) -> replay(group, "", record);
            case ShareGroupTargetAssignmentMetadataKey(String group) -> replay(group, "", record);
            case ShareGroupStatePartitionMetadataKey(String group) -> replay(group, "", record);
            case ShareGroupMemberMetadataKey(String group, String member) -> replay(group, member, record);
            case ShareGroupTargetAssignmentMemberKey(String group, String member) -> replay(group, member, record);
            case ShareGroupCurrentMemberAssignmentKey(String group, String member) -> replay(group, member, record);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void replay(String groupId, String memberId, CoordinatorRecord record) {
        @Nullable ShareGroup group = groups.find(groupId) instanceof ShareGroup it ? it : null;
        @Nullable CoordinatorValue value = record.value();
        if (value != null) {
            if (group == null) {
                group = new ShareGroup(groupId);
                groups.put(group);
            }
            group.replay(memberId, value);
        } else if (group != null && record.key() instanceof ShareGroupMetadataKey) {
            groups.remove(groupId);
        } else if (group != null && record.key() instanceof ShareGroupMemberMetadataKey) {
            group.remove(memberId);
        }
    }

    /** All members' sessions begin anew, so that nobody is put out for what a failover took. */
    public void loaded(ClusterImage current, Now now) {
        image = current;
        for (Group group : groups.all()) {
            if (group instanceof ShareGroup shared) {
                shared.members().keySet().forEach(id -> heartbeats.heard(shared, id, image, now));
            }
        }
    }

    public void onMetadata(ClusterImage newer) {
        image = newer;
    }

    public ShareGroupHeartbeatResponse heartbeat(
            RequestOrigin from, ShareGroupHeartbeatRequest request, Now now, Effects out) {
        try {
            return heartbeats.heartbeat(from, request, image, now, out);
        } catch (GroupException refused) {
            return ShareGroupHeartbeatResponse.builder()
                    .errorCode(refused.error().code())
                    .errorMessage(refused.getMessage())
                    .build();
        }
    }

    /** The group's added partitions, if it is time to give them start offset 0 and then call {@link #initialized}. */
    public List<ShareKey> claimInitialization(String groupId, Now now) {
        return groups.find(groupId) instanceof ShareGroup group
                        && !group.isEmpty()
                        && group.claimInitialization(now.monotonicMs())
                ? ShareTopics.initializing(group)
                : List.of();
    }

    /** These partitions have a start offset, so the next heartbeat assigns them. */
    public Topics initialized(String groupId, Set<ShareKey> keys, Effects out) {
        return topics(() -> heartbeats.find(groupId), false, group -> ShareTopics.initialized(group, keys, image, out));
    }

    public DescribedGroup describe(String groupId) {
        var described = DescribedGroup.builder().groupId(groupId);
        try {
            ShareGroup group = heartbeats.find(groupId);
            return described
                    .groupState(group.stateName())
                    .groupEpoch(group.epoch())
                    .assignmentEpoch(group.assignmentEpoch())
                    .assignorName(SimpleAssignor.NAME)
                    .members(group.members().entrySet().stream()
                            .map(one -> describe(one.getKey(), one.getValue()))
                            .toList())
                    .build();
        } catch (GroupException refused) {
            return described
                    .errorCode(refused.error().code())
                    .errorMessage(refused.getMessage())
                    .build();
        }
    }

    private ShareGroupDescribeResponse.Member describe(String id, ShareMember member) {
        ShareGroupMemberMetadataValue is = member.metadata();
        var assignment = new ShareGroupDescribeResponse.Assignment(member.current().assignedPartitions().stream()
                .flatMap(own -> image.topic(own.topicId()).stream()
                        .map(topic -> new ShareGroupDescribeResponse.TopicPartitions(
                                topic.id(), topic.name(), own.partitions())))
                .toList());
        return new ShareGroupDescribeResponse.Member(
                id, is.rackId(), member.epoch(), is.clientId(), is.clientHost(), is.subscribedTopicNames(), assignment);
    }

    /** The topics in which a group may have start offsets, or why these are not to be touched. */
    public record Topics(ErrorCode error, @Nullable String message, List<TopicImage> topics) {
        public static Topics refused(ErrorCode error) {
            return new Topics(error, null, List.of());
        }
    }

    /** @param toChange whether the group must be empty */
    public Topics topics(String groupId, boolean toChange) {
        return topics(() -> heartbeats.find(groupId), toChange, _ -> {});
    }

    /** Start offsets are about to be set in these topics; the group is created for that. */
    public Topics begin(String groupId, List<String> names, Effects out) {
        return topics(
                () -> heartbeats.findOrCreate(groupId, out), true, group -> ShareTopics.add(group, names, image, out));
    }

    /** The start offsets in these topics were deleted. */
    public Topics forget(String groupId, Set<UUID> ids, Effects out) {
        return topics(() -> heartbeats.find(groupId), true, group -> ShareTopics.remove(group, ids, image, out));
    }

    private Topics topics(Supplier<ShareGroup> which, boolean toChange, Consumer<ShareGroup> change) {
        try {
            ShareGroup group = which.get();
            if (toChange && !group.isEmpty()) {
                return new Topics(ErrorCode.NON_EMPTY_GROUP, "The group is not empty.", List.of());
            }
            change.accept(group);
            return new Topics(ErrorCode.NONE, null, ShareTopics.of(group, image));
        } catch (GroupException refused) {
            return new Topics(refused.error(), refused.getMessage(), List.of());
        }
    }
}
