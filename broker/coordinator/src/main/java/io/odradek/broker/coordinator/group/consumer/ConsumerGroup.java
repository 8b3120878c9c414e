package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.AssignmentInterval;
import io.odradek.broker.coordinator.group.common.AssignmentThrottle;
import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ConsumerGroupMetadataValue;
import io.odradek.wire.coordinator.ConsumerGroupTargetAssignmentMetadataValue;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.message.OffsetCommitRequest;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of one consumer group (KIP-848), built from its records. Confined to its coordinator. Only
 * {@link ConsumerGroupReplay} may call the methods that change it.
 */
public final class ConsumerGroup implements Group {
    /** The epoch of the empty assignment that a new group has. Its first member therefore gets epoch 2. */
    private static final int FIRST_EPOCH = 1;

    private final String groupId;
    private final TreeMap<String, ConsumerGroupMember> members = new TreeMap<>();
    private final Map<String, String> memberOfInstance = new HashMap<>();
    private final PartitionOwners owners = new PartitionOwners();
    private final ConsumerSubscriptions subscriptions;
    private int epoch = FIRST_EPOCH;
    private long metadataHash;
    private int assignmentEpoch = FIRST_EPOCH;
    private long assignmentTimestampMs;
    private int classicMembers;
    private boolean hasPartitionMetadata;
    // Whether topics may have changed since the metadata hash was computed. Not persisted.
    private boolean metadataStale = true;
    private long metadataCheckedAtMs;
    private long loadedAtMs;

    ConsumerGroup(String groupId, TopicSubscriberIndex index, RegexResolver regexes) {
        this.groupId = groupId;
        this.subscriptions = new ConsumerSubscriptions(this, index, regexes);
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public GroupType type() {
        return GroupType.CONSUMER;
    }

    @Override
    public String stateName() {
        if (members.isEmpty()) {
            return "Empty";
        }
        if (epoch > assignmentEpoch) {
            return "Assigning";
        }
        for (ConsumerGroupMember member : members.values()) {
            if (!member.current().isReconciledTo(assignmentEpoch)) {
                return "Reconciling";
            }
        }
        return "Stable";
    }

    @Override
    public String protocolType() {
        return "consumer";
    }

    /** The last target assignment, an empty one, was written when the last member left. */
    @Override
    public OptionalLong emptySinceMs() {
        if (!members.isEmpty()) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(assignmentTimestampMs > 0 ? assignmentTimestampMs : loadedAtMs);
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return subscriptions.contains(topic);
    }

    @Override
    public void checkOffsetCommit(OffsetCommitRequest request, short apiVersion) {
        ConsumerOffsetValidator.checkCommit(this, request, apiVersion);
    }

    @Override
    public void checkOffsetFetch(@Nullable String memberId, int memberEpoch) {
        ConsumerOffsetValidator.checkFetch(this, memberId, memberEpoch);
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return ConsumerGroupRecords.tombstones(this);
    }

    int epoch() {
        return epoch;
    }

    long metadataHash() {
        return metadataHash;
    }

    boolean mayBeAssigned(AssignmentInterval interval, ClusterImage image, long wallMs) {
        return assignmentEpoch < epoch()
                && interval.hasElapsed(image, groupId(), assignmentTimestampMs, wallMs)
                && AssignmentThrottle.allows(size(), assignmentTimestampMs, wallMs);
    }

    int assignmentEpoch() {
        return assignmentEpoch;
    }

    /** In the order of their ids. */
    Collection<ConsumerGroupMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    @Override
    public int size() {
        return members.size();
    }

    @Override
    public boolean hasMember(String memberId, @Nullable String instanceId) {
        return members.containsKey(memberId) || (instanceId != null && memberOfInstance.containsKey(instanceId));
    }

    /** Whether the group has members and all of them use the classic protocol. */
    boolean isAllClassic() {
        return !members.isEmpty() && classicMembers == members.size();
    }

    @Nullable
    ConsumerGroupMember find(String memberId) {
        return members.get(memberId);
    }

    @Nullable
    ConsumerGroupMember findInstance(String instanceId) {
        String memberId = memberOfInstance.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    PartitionOwners owners() {
        return owners;
    }

    ConsumerSubscriptions subscriptions() {
        return subscriptions;
    }

    /** Whether the log still has a partition metadata record, which older versions wrote. */
    boolean hasPartitionMetadata() {
        return hasPartitionMetadata;
    }

    /**
     * Whether topics may have changed since the last check. Regular expressions are also resolved again after each
     * refresh interval.
     */
    boolean isMetadataDue(long nowMs, long regexRefreshIntervalMs) {
        return metadataStale
                || (!subscriptions.expressions().isEmpty() && nowMs - metadataCheckedAtMs >= regexRefreshIntervalMs);
    }

    void metadataChanged() {
        metadataStale = true;
    }

    void metadataChecked(long nowMs) {
        metadataStale = false;
        metadataCheckedAtMs = nowMs;
    }

    void loadedAt(long wallMs) {
        loadedAtMs = wallMs;
    }

    void onEpoch(ConsumerGroupMetadataValue value) {
        epoch = value.epoch();
        metadataHash = value.metadataHash();
    }

    void onPartitionMetadata(boolean present) {
        hasPartitionMetadata = present;
    }

    void onAssignmentEpoch(ConsumerGroupTargetAssignmentMetadataValue value) {
        assignmentEpoch = value.assignmentEpoch();
        assignmentTimestampMs = value.assignmentTimestamp();
    }

    void onMember(String memberId, ConsumerGroupMemberMetadataValue value) {
        ConsumerGroupMember member = getOrCreateMember(memberId);
        unindex(member);
        member.setMetadata(value);
        subscriptions.add(member.topics(), member.regex());
        classicMembers += member.isClassic() ? 1 : 0;
        @Nullable String instanceId = member.instanceId();
        if (instanceId != null) {
            memberOfInstance.put(instanceId, memberId);
        }
    }

    void onMemberRemoved(String memberId) {
        ConsumerGroupMember member = members.remove(memberId);
        if (member != null) {
            owners.release(memberId, member.current().assigned());
            owners.release(memberId, member.current().revoking());
            unindex(member);
        }
    }

    private void unindex(ConsumerGroupMember member) {
        subscriptions.remove(member.topics(), member.regex());
        classicMembers -= member.isClassic() ? 1 : 0;
        @Nullable String instanceId = member.instanceId();
        if (instanceId != null) {
            memberOfInstance.remove(instanceId, member.id());
        }
    }

    void onCurrent(String memberId, ConsumerCurrentAssignment assignment) {
        ConsumerGroupMember member = getOrCreateMember(memberId);
        owners.release(memberId, member.current().assigned());
        owners.release(memberId, member.current().revoking());
        member.setCurrent(assignment);
        owners.take(memberId, assignment.assigned());
        owners.take(memberId, assignment.revoking());
    }

    void onTarget(String memberId, PartitionSet target) {
        getOrCreateMember(memberId).setTarget(target);
    }

    /** In a compacted log a member's assignment may precede its metadata, if the metadata was updated later. */
    private ConsumerGroupMember getOrCreateMember(String memberId) {
        return members.computeIfAbsent(memberId, id -> new ConsumerGroupMember(id, ConsumerMemberMetadata.NONE));
    }
}
