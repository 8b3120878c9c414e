package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.shared.Group;
import io.odradek.broker.coordinator.group.shared.GroupType;
import io.odradek.broker.coordinator.group.shared.MetadataHash;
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

/** A group of KIP-1071: what its records say, and what follows from them. Confined to its coordinator. */
public final class StreamsGroup implements Group {
    public static final String PROTOCOL_TYPE = "streams";

    /** The epoch of the empty target that a group is born with; a member's 0 would mean that it joins. */
    private static final int FIRST_EPOCH = 1;

    private final String groupId;
    private final SortedMap<String, Member> members = new TreeMap<>();
    private final Map<Task, Set<String>> holders = new HashMap<>();
    private final Hearsay hearsay = new Hearsay();
    private StreamsGroupMetadataValue metadata =
            StreamsGroupMetadataValue.builder().epoch(FIRST_EPOCH).build();
    private Topology topology = Topology.NONE;
    private int targetEpoch = FIRST_EPOCH;
    private long targetMadeMs;
    private @Nullable Layout layout;
    private long layoutHash;
    private @Nullable Endpoints endpoints;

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
        return members().stream().allMatch(it -> it.holding().isSettledAt(targetEpoch)) ? "Stable" : "Reconciling";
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
                                .anyMatch(it -> instanceId.equals(it.profile().instanceId())));
    }

    /** The last target, that for nobody, was made when the last member went. */
    @Override
    public OptionalLong emptySinceMs() {
        return members.isEmpty() ? OptionalLong.of(targetMadeMs) : OptionalLong.empty();
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return !members.isEmpty() && topology.readerOf(topic) != null;
    }

    @Override
    public void checkOffsetCommit(OffsetCommitRequest request, short apiVersion) {
        Fencing.checkCommit(this, request, apiVersion);
    }

    @Override
    public void checkOffsetFetch(@Nullable String memberId, int memberEpoch) {
        Fencing.checkFetch(this, memberId, memberEpoch);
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

    long targetMadeMs() {
        return targetMadeMs;
    }

    int targetEpoch() {
        return targetEpoch;
    }

    Topology topology() {
        return topology;
    }

    Hearsay hearsay() {
        return hearsay;
    }

    Collection<Member> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    @Nullable
    Member find(String memberId) {
        return members.get(memberId);
    }

    /**
     * @throws GroupException UNKNOWN_MEMBER_ID
     */
    Member member(String memberId) {
        Member member = members.get(memberId);
        if (member == null) {
            throw Fencing.unknown(groupId, memberId);
        }
        return member;
    }

    Optional<Member> withInstance(@Nullable String instanceId) {
        return instanceId == null
                ? Optional.empty()
                : members().stream()
                        .filter(it -> instanceId.equals(it.profile().instanceId()))
                        .findAny();
    }

    /** A task is active once in the group, and there once in a process, which has one folder for it. */
    boolean isFreeFor(Member member, Task task, Role role) {
        return holders.getOrDefault(task, Set.of()).stream()
                .filter(id -> !id.equals(member.id()))
                .map(this::member)
                .noneMatch(other -> other.process().equals(member.process())
                        || (role == Role.ACTIVE && other.holding().runs(task)));
    }

    /** Worked out anew only when one of the topology's topics has changed. */
    Layout layout(ClusterImage image) {
        long hash = MetadataHash.of(topology.topics(), image);
        if (layout == null || hash != layoutHash) {
            layout = Layout.of(
                    topology,
                    name -> image.topic(name).map(it -> it.partitions().size()).orElse(0));
            layoutHash = hash;
            endpoints = null;
        }
        return layout;
    }

    Endpoints endpoints(ClusterImage image) {
        Layout now = layout(image);
        if (endpoints == null) {
            endpoints = Endpoints.of(members(), topology, now);
        }
        return endpoints;
    }

    void onMetadata(StreamsGroupMetadataValue value) {
        metadata = value;
    }

    void onTopology(Topology next) {
        topology = next;
        layout = null;
        hearsay.forgetDescription();
    }

    void onTarget(int epoch, long madeMs) {
        targetEpoch = epoch;
        targetMadeMs = madeMs;
    }

    void onMember(Member member) {
        Member before = members.put(member.id(), member);
        if (before != null) {
            release(before);
        }
        member.holding()
                .tasks()
                .forEach(task ->
                        holders.computeIfAbsent(task, _ -> new HashSet<>()).add(member.id()));
        endpoints = null;
    }

    void onMemberGone(String memberId) {
        Member before = members.remove(memberId);
        if (before != null) {
            release(before);
            hearsay.forget(memberId, members.isEmpty());
            endpoints = null;
        }
    }

    private void release(Member member) {
        member.holding()
                .tasks()
                .forEach(task -> holders.computeIfPresent(task, (_, ids) -> {
                    ids.remove(member.id());
                    return ids.isEmpty() ? null : ids;
                }));
    }
}
