package io.odradek.broker.coordinator.group.share;

import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.common.ShareGroupSettings;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.common.history.EventKind;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.CoordinatorValue;
import io.odradek.wire.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataKey;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ShareGroupMetadataKey;
import io.odradek.wire.coordinator.ShareGroupMetadataValue;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataKey;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataValue;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.odradek.wire.message.ShareGroupDescribeResponse;
import io.odradek.wire.message.ShareGroupDescribeResponse.DescribedGroup;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The share groups of one coordinator. Confined to it. The caller must replay each appended record here immediately.
 */
public final class ShareProtocol {
    private final GroupTable groups;
    private final ShareHeartbeatProcessor heartbeats;
    private ClusterImage image = ClusterImage.EMPTY;

    public ShareProtocol(ShareGroupSettings settings, GroupTable groups, CoordinatorTimers timers) {
        this.groups = groups;
        this.heartbeats = new ShareHeartbeatProcessor(settings, groups, timers);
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

    /** Restarts all sessions, so that no member is removed for the time that a failover took. */
    public void loaded(ClusterImage current, StepTime now) {
        image = current;
        for (Group group : groups.all()) {
            if (group instanceof ShareGroup shared) {
                shared.members().keySet().forEach(id -> heartbeats.renewSession(shared, id, image, now));
            }
        }
    }

    /** The records that restore the share groups and their topics, without members. */
    public List<CoordinatorRecord> snapshot() {
        List<CoordinatorRecord> records = new ArrayList<>();
        for (Group group : groups.all()) {
            if (group instanceof ShareGroup share) {
                records.add(CoordinatorRecord.of(
                        new ShareGroupMetadataKey(share.groupId()),
                        new ShareGroupMetadataValue(share.epoch(), share.metadataHash()),
                        0));
                records.add(CoordinatorRecord.of(
                        new ShareGroupStatePartitionMetadataKey(share.groupId()),
                        new ShareGroupStatePartitionMetadataValue(
                                List.copyOf(share.initializing().values()),
                                List.copyOf(share.topics().values()),
                                List.of()),
                        0));
            }
        }
        return records;
    }

    /** Reports the start offsets that share groups lose with a deleted topic. */
    public void onMetadata(ClusterImage newer, ImageDelta delta, CoordinatorEffects out) {
        image = newer;
        if (delta.topics().values().stream().noneMatch(topic -> topic.kind() == ImageDelta.Kind.REMOVED)) {
            return;
        }
        for (Group group : groups.all()) {
            if (group instanceof ShareGroup share) {
                for (UUID id : share.topics().keySet()) {
                    ImageDelta.@Nullable TopicDelta topic = delta.topics().get(id);
                    if (topic != null && topic.kind() == ImageDelta.Kind.REMOVED) {
                        Cause cause = CauseCode.TOPIC_DELETED.because("");
                        new GroupEvents(share.groupId(), out)
                                .report(EventKind.OFFSETS_DELETED, topic.name(), "", cause, List.of(topic.name()));
                    }
                }
            }
        }
    }

    public ShareGroupHeartbeatResponse heartbeat(
            RequestOrigin from, ShareGroupHeartbeatRequest request, StepTime now, CoordinatorEffects out) {
        try {
            return heartbeats.heartbeat(from, request, image, now, out.onBehalfOf(from.principal()));
        } catch (GroupException e) {
            return ShareGroupHeartbeatResponse.builder()
                    .errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    /** The group's added partitions, if it is time to give them start offset 0 and then call {@link #initialized}. */
    public List<SharePartitionKey> claimInitialization(String groupId, StepTime now) {
        return groups.find(groupId) instanceof ShareGroup group
                        && !group.isEmpty()
                        && group.claimInitialization(now.monotonicMs())
                ? ShareGroupTopics.initializing(group, image)
                : List.of();
    }

    /** These partitions have a start offset, so the next heartbeat assigns them. */
    public GroupTopics initialized(String groupId, Set<SharePartitionKey> keys, CoordinatorEffects out) {
        return groupTopics(
                () -> heartbeats.find(groupId), false, group -> ShareGroupTopics.initialized(group, keys, image, out));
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
        } catch (GroupException e) {
            return described
                    .errorCode(e.error().code())
                    .errorMessage(e.getMessage())
                    .build();
        }
    }

    private ShareGroupDescribeResponse.Member describe(String id, ShareMember member) {
        ShareGroupMemberMetadataValue metadata = member.metadata();
        var assignment = new ShareGroupDescribeResponse.Assignment(member.current().assignedPartitions().stream()
                .flatMap(assigned -> image.topic(assigned.topicId()).stream()
                        .map(topic -> new ShareGroupDescribeResponse.TopicPartitions(
                                topic.id(), topic.name(), assigned.partitions())))
                .toList());
        return new ShareGroupDescribeResponse.Member(
                id,
                metadata.rackId(),
                member.epoch(),
                metadata.clientId(),
                metadata.clientHost(),
                metadata.subscribedTopicNames(),
                assignment);
    }

    /** The topics in which a group may have start offsets, or the error that prevents access to them. */
    public record GroupTopics(ErrorCode error, @Nullable String message, List<TopicImage> topics) {
        public static GroupTopics failed(ErrorCode error) {
            return new GroupTopics(error, null, List.of());
        }
    }

    /** @param requireEmpty whether the group must be empty */
    public GroupTopics groupTopics(String groupId, boolean requireEmpty) {
        return groupTopics(() -> heartbeats.find(groupId), requireEmpty, _ -> {});
    }

    /** The topics of an empty group that is to be deleted. A deleted topic must not be restored with its state. */
    public GroupTopics topicsToClear(String groupId) {
        GroupTopics existing = groupTopics(groupId, true);
        return existing.error() == ErrorCode.NONE
                ? new GroupTopics(
                        ErrorCode.NONE,
                        null,
                        ShareGroupTopics.all(heartbeats.find(groupId), image).toList())
                : existing;
    }

    /** Registers topics whose start offsets are about to be set, and creates the group if it is missing. */
    public GroupTopics addTopics(String groupId, List<String> names, CoordinatorEffects out) {
        return groupTopics(
                () -> heartbeats.findOrCreate(groupId, out),
                true,
                group -> ShareGroupTopics.add(group, names, image, out));
    }

    /** Unregisters topics whose start offsets were deleted. */
    public GroupTopics removeTopics(String groupId, Set<UUID> ids, CoordinatorEffects out) {
        return groupTopics(
                () -> heartbeats.find(groupId), true, group -> ShareGroupTopics.remove(group, ids, image, out));
    }

    private GroupTopics groupTopics(Supplier<ShareGroup> which, boolean requireEmpty, Consumer<ShareGroup> change) {
        try {
            ShareGroup group = which.get();
            if (requireEmpty && !group.isEmpty()) {
                return new GroupTopics(ErrorCode.NON_EMPTY_GROUP, "The group is not empty.", List.of());
            }
            change.accept(group);
            return new GroupTopics(ErrorCode.NONE, null, ShareGroupTopics.of(group, image));
        } catch (GroupException e) {
            return new GroupTopics(e.error(), e.getMessage(), List.of());
        }
    }
}
