package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.broker.coordinator.group.common.MetadataHash;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.StreamsGroupMetadataValue;
import io.odradek.wire.message.OffsetCommitRequest;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of one streams group (KIP-1071): its records and what is derived from them. Confined to its coordinator.
 */
public final class StreamsGroup implements Group {
    public static final String PROTOCOL_TYPE = "streams";

    /** The epoch of a new group's empty target assignment. It is not 0, because a member sends 0 to join. */
    private static final int FIRST_EPOCH = 1;

    private final String groupId;
    private final SortedMap<String, StreamsGroupMember> members = new TreeMap<>();
    private final Map<Task, Set<String>> holders = new HashMap<>();
    private final TransientGroupState transientState = new TransientGroupState();
    private StreamsGroupMetadataValue metadata =
            StreamsGroupMetadataValue.builder().epoch(FIRST_EPOCH).build();
    private Topology topology = Topology.NONE;
    private int targetEpoch = FIRST_EPOCH;
    private long targetTimestampMs;
    private @Nullable TaskLayout layout;
    private long layoutHash;
    private @Nullable QueryEndpoints endpoints;

    StreamsGroup(String groupId) {
        this.groupId = groupId;
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public GroupType type() {
        return GroupType.STREAMS;
    }

    @Override
    public String stateName() {
        if (members.isEmpty()) {
            return "Empty";
        }
        if (metadata.validatedTopologyEpoch() != topology.epoch()) {
            return "NotReady";
        }
        if (targetEpoch < epoch()) {
            return "Assigning";
        }
        return members().stream().allMatch(it -> it.current().isReconciledTo(targetEpoch)) ? "Stable" : "Reconciling";
    }

    @Override
    public String protocolType() {
        return PROTOCOL_TYPE;
    }

    @Override
    public int size() {
        return members.size();
    }

    @Override
    public boolean hasMember(String memberId, @Nullable String instanceId) {
        return members.containsKey(memberId)
                || (instanceId != null
                        && members().stream()
                                .anyMatch(it -> instanceId.equals(it.metadata().instanceId())));
    }

    /** The last target assignment, an empty one, was written when the last member left. */
    @Override
    public OptionalLong emptySinceMs() {
        return members.isEmpty() ? OptionalLong.of(targetTimestampMs) : OptionalLong.empty();
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return !members.isEmpty() && topology.readerOf(topic) != null;
    }

    @Override
    public void checkOffsetCommit(OffsetCommitRequest request, short apiVersion) {
        StreamsMemberValidator.checkCommit(this, request, apiVersion);
    }

    @Override
    public void checkOffsetFetch(@Nullable String memberId, int memberEpoch) {
        StreamsMemberValidator.checkFetch(this, memberId, memberEpoch);
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return StreamsRecords.tombstones(groupId, members.keySet());
    }

    int epoch() {
        return metadata.epoch();
    }

    StreamsGroupMetadataValue metadata() {
        return metadata;
    }

    long targetTimestampMs() {
        return targetTimestampMs;
    }

    int targetEpoch() {
        return targetEpoch;
    }

    Topology topology() {
        return topology;
    }

    TransientGroupState transientState() {
        return transientState;
    }

    Collection<StreamsGroupMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    @Nullable
    StreamsGroupMember find(String memberId) {
        return members.get(memberId);
    }

    /**
     * Throws a {@code GroupException} with UNKNOWN_MEMBER_ID if the member is not in the group.
     */
    StreamsGroupMember member(String memberId) {
        StreamsGroupMember member = members.get(memberId);
        if (member == null) {
            throw StreamsMemberValidator.unknown(groupId, memberId);
        }
        return member;
    }

    Optional<StreamsGroupMember> withInstance(@Nullable String instanceId) {
        return instanceId == null
                ? Optional.empty()
                : members().stream()
                        .filter(it -> instanceId.equals(it.metadata().instanceId()))
                        .findAny();
    }

    /**
     * A task may be active only once in the group, and open only once in a process, which has one state directory for
     * it.
     */
    boolean isFreeFor(StreamsGroupMember member, Task task, TaskRole role) {
        return holders.getOrDefault(task, Set.of()).stream()
                .filter(id -> !id.equals(member.id()))
                .map(this::member)
                .noneMatch(other -> other.process().equals(member.process())
                        || (role == TaskRole.ACTIVE && other.current().runs(task)));
    }

    /** Recomputed only when one of the topology's topics has changed. */
    TaskLayout layout(ClusterImage image) {
        long hash = MetadataHash.of(topology.topics(), image);
        if (layout == null || hash != layoutHash) {
            layout = TaskLayout.of(
                    topology,
                    name -> image.topic(name).map(it -> it.partitions().size()).orElse(0));
            layoutHash = hash;
            endpoints = null;
        }
        return layout;
    }

    QueryEndpoints endpoints(ClusterImage image) {
        TaskLayout now = layout(image);
        if (endpoints == null) {
            endpoints = QueryEndpoints.of(members(), topology, now);
        }
        return endpoints;
    }

    void onMetadata(StreamsGroupMetadataValue value) {
        metadata = value;
    }

    void onTopology(Topology next) {
        topology = next;
        layout = null;
        transientState.clearDescription();
    }

    void onTarget(int epoch, long timestampMs) {
        targetEpoch = epoch;
        targetTimestampMs = timestampMs;
    }

    void onMember(StreamsGroupMember member) {
        StreamsGroupMember before = members.put(member.id(), member);
        if (before != null) {
            release(before);
        }
        member.current()
                .tasks()
                .forEach(task ->
                        holders.computeIfAbsent(task, _ -> new HashSet<>()).add(member.id()));
        endpoints = null;
    }

    void onMemberRemoved(String memberId) {
        StreamsGroupMember before = members.remove(memberId);
        if (before != null) {
            release(before);
            transientState.removeMember(memberId, members.isEmpty());
            endpoints = null;
        }
    }

    private void release(StreamsGroupMember member) {
        member.current()
                .tasks()
                .forEach(task -> holders.computeIfPresent(task, (_, ids) -> {
                    ids.remove(member.id());
                    return ids.isEmpty() ? null : ids;
                }));
    }
}
