package io.odradek.broker.coordinator.group.share;

import io.odradek.broker.coordinator.group.common.AssignmentInterval;
import io.odradek.broker.coordinator.group.common.AssignmentThrottle;
import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.CoordinatorValue;
import io.odradek.wire.coordinator.ShareGroupCurrentMemberAssignmentValue;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ShareGroupMetadataKey;
import io.odradek.wire.coordinator.ShareGroupMetadataValue;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataKey;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataValue;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberValue;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMetadataValue;
import io.odradek.wire.message.OffsetCommitRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state of one share group. Its persisted state changes only by replaying records. */
public final class ShareGroup implements Group {
    private static final long INITIALIZATION_BACKOFF_MS = 500;

    private final String groupId;
    private final SortedMap<String, ShareMember> members = new TreeMap<>();
    private final SortedMap<UUID, TopicPartitionsInfo> topics = new TreeMap<>();
    private final SortedMap<UUID, TopicPartitionsInfo> initializing = new TreeMap<>();
    private long nextInitializationMs = Long.MIN_VALUE;
    private int epoch;
    private long metadataHash;
    private int assignmentEpoch;
    private long assignedMs;
    private long checkedImageOffset = Long.MIN_VALUE;

    ShareGroup(String groupId) {
        this.groupId = groupId;
    }

    /** Replays a record of the whole group or of {@code memberId}. */
    void replay(String memberId, CoordinatorValue value) {
        ShareMember previous = members.getOrDefault(memberId, ShareMember.NEW);
        switch (value) {
            case ShareGroupMetadataValue(int newEpoch, long hash) -> {
                epoch = newEpoch;
                metadataHash = hash;
            }
            case ShareGroupTargetAssignmentMetadataValue it -> {
                assignmentEpoch = it.assignmentEpoch();
                assignedMs = it.assignmentTimestamp();
            }
            case ShareGroupStatePartitionMetadataValue it -> {
                topics.clear();
                initializing.clear();
                it.initializedTopics().forEach(topic -> topics.put(topic.topicId(), topic));
                // Apache Kafka also lists new topics as initializing. Here, the first fetch creates their state.
                it.initializingTopics()
                        .forEach(topic -> (topics.containsKey(topic.topicId()) ? initializing : topics)
                                .put(topic.topicId(), topic));
                checkedImageOffset = Long.MIN_VALUE;
            }
            case ShareGroupMemberMetadataValue it ->
                members.put(memberId, new ShareMember(it, previous.current(), previous.target()));
            case ShareGroupCurrentMemberAssignmentValue it ->
                members.put(memberId, new ShareMember(previous.metadata(), it, previous.target()));
            case ShareGroupTargetAssignmentMemberValue it ->
                members.put(memberId, new ShareMember(previous.metadata(), previous.current(), it));
            default -> throw new IllegalArgumentException("Not a share group record: " + value);
        }
    }

    void remove(String memberId) {
        members.remove(memberId);
    }

    /** By id. */
    SortedMap<String, ShareMember> members() {
        return Collections.unmodifiableSortedMap(members);
    }

    /** The topics in which the group may have a start offset, by id, with their assignable partitions. */
    SortedMap<UUID, TopicPartitionsInfo> topics() {
        return Collections.unmodifiableSortedMap(topics);
    }

    /** Partitions that were added to those topics and have no start offset yet, by topic id. */
    SortedMap<UUID, TopicPartitionsInfo> initializing() {
        return Collections.unmodifiableSortedMap(initializing);
    }

    /** Whether to try to initialize them now; limits the attempts of a group with many members. */
    boolean claimInitialization(long nowMs) {
        if (initializing.isEmpty() || nowMs < nextInitializationMs) {
            return false;
        }
        nextInitializationMs = nowMs + INITIALIZATION_BACKOFF_MS;
        return true;
    }

    SortedSet<String> subscriptions() {
        SortedSet<String> names = new TreeSet<>();
        members.values().forEach(member -> names.addAll(member.metadata().subscribedTopicNames()));
        return names;
    }

    /** Whether the metadata has changed since the last call. */
    boolean needsMetadataCheck(ClusterImage image) {
        long before = checkedImageOffset;
        checkedImageOffset = image.offset();
        return before != checkedImageOffset;
    }

    int epoch() {
        return epoch;
    }

    long metadataHash() {
        return metadataHash;
    }

    boolean isAssignmentDue(AssignmentInterval interval, ClusterImage image, long wallMs) {
        return assignmentEpoch < epoch()
                && AssignmentThrottle.allows(size(), assignedMs, wallMs)
                && interval.hasElapsed(image, groupId(), assignedMs, wallMs);
    }

    int assignmentEpoch() {
        return assignmentEpoch;
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public GroupType type() {
        return GroupType.SHARE;
    }

    @Override
    public String stateName() {
        return members.isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public String protocolType() {
        return "share";
    }

    @Override
    public int size() {
        return members.size();
    }

    @Override
    public boolean hasMember(String memberId, @Nullable String instanceId) {
        return members.containsKey(memberId);
    }

    @Override
    public boolean expires() {
        return false;
    }

    @Override
    public OptionalLong emptySinceMs() {
        return OptionalLong.empty();
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return subscriptions().contains(topic);
    }

    @Override
    public void checkOffsetCommit(OffsetCommitRequest request, short apiVersion) {
        throw new GroupException(
                ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " is a share group, which does not commit offsets.");
    }

    /** Allowed, so that a client that fetches the offsets of every group gets an empty result for this one. */
    @Override
    public void checkOffsetFetch(@Nullable String memberId, int memberEpoch) {}

    @Override
    public List<CoordinatorRecord> tombstones() {
        List<CoordinatorRecord> all = new ArrayList<>();
        members.keySet().forEach(member -> all.addAll(ShareMember.tombstones(groupId, member)));
        all.add(CoordinatorRecord.tombstone(new ShareGroupTargetAssignmentMetadataKey(groupId)));
        all.add(CoordinatorRecord.tombstone(new ShareGroupStatePartitionMetadataKey(groupId)));
        all.add(CoordinatorRecord.tombstone(new ShareGroupMetadataKey(groupId)));
        return all;
    }
}
