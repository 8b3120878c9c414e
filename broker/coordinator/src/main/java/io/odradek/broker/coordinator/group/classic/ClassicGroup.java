package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.GroupMetadataKey;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.OffsetCommitRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a classic group: its members, their parked requests and the protocols that they support. The rules are
 * in the other classes of this package. Confined to its coordinator.
 */
public final class ClassicGroup implements Group {
    /** The protocol type of consumers, whose metadata this coordinator can read. */
    static final String CONSUMER = "consumer";

    private final String groupId;
    private final Map<String, ClassicMember> members = new LinkedHashMap<>();
    private final Map<String, String> memberIdByInstance = new HashMap<>();
    private final Map<String, Integer> protocolSupport = new HashMap<>();
    private final Set<String> pending = new LinkedHashSet<>();
    private final Set<String> pendingSync = new LinkedHashSet<>();

    private ClassicGroupState state = ClassicGroupState.EMPTY;
    private String protocolType = "";
    private int generation;
    private @Nullable String protocol;
    private @Nullable String leaderId;
    private long stateSinceMs;
    private int joined;
    private boolean inLog;
    private long memberBytes;
    private LongConsumer account = _ -> {};
    private @Nullable ClassicSubscriptions subscriptions;

    /**
     * When the initial rebalance delay began; present only while the group prepares its first generation after being
     * empty.
     */
    OptionalLong initialDelayStartMs = OptionalLong.empty();

    /** Whether a member joined since the initial rebalance delay was last extended. */
    boolean newMemberAdded;

    ClassicGroup(String groupId, long stateSinceMs) {
        this.groupId = groupId;
        this.stateSinceMs = stateSinceMs;
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public GroupType type() {
        return GroupType.CLASSIC;
    }

    @Override
    public String stateName() {
        return state.displayName();
    }

    @Override
    public String protocolType() {
        return protocolType;
    }

    /** Also empty if the group's record version has no state timestamp. */
    @Override
    public OptionalLong emptySinceMs() {
        return isEmpty() && stateSinceMs >= 0 ? OptionalLong.of(stateSinceMs) : OptionalLong.empty();
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        if (members.isEmpty()) {
            return false;
        }
        if (subscriptions == null) {
            subscriptions = ClassicSubscriptions.of(protocolType, members.values());
        }
        return subscriptions.mayContain(topic);
    }

    @Override
    public void checkOffsetCommit(OffsetCommitRequest request, short apiVersion) {
        String memberId = request.memberId();
        @Nullable String groupInstanceId = request.groupInstanceId();
        int generationOrEpoch = request.generationIdOrMemberEpoch();
        if (generationOrEpoch < 0 && members.isEmpty()) {
            return;
        }
        if (generationOrEpoch < 0 && memberId.isEmpty() && groupInstanceId == null) {
            throw new GroupException(
                    ErrorCode.UNKNOWN_MEMBER_ID,
                    "Group " + groupId + " has active members, and only they may commit its offsets. Stop them first.");
        }
        member(memberId, groupInstanceId);
        checkGeneration(generationOrEpoch);
        if (state == ClassicGroupState.COMPLETING_REBALANCE) {
            throw new GroupException(
                    ErrorCode.REBALANCE_IN_PROGRESS,
                    "Generation " + generation + " of group " + groupId + " has no assignment yet.");
        }
    }

    /** Always allowed: the classic protocol has no epoch that could be stale. */
    @Override
    public void checkOffsetFetch(@Nullable String memberId, int memberEpoch) {}

    @Override
    public List<CoordinatorRecord> tombstones() {
        return inLog ? List.of(CoordinatorRecord.tombstone(new GroupMetadataKey(groupId))) : List.of();
    }

    public Collection<ClassicMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    public int generation() {
        return generation;
    }

    /** The protocol selected for this generation; null if there is none. */
    public @Nullable String protocol() {
        return protocol;
    }

    public @Nullable String leaderId() {
        return leaderId;
    }

    ClassicGroupState state() {
        return state;
    }

    long stateSinceMs() {
        return stateSinceMs;
    }

    void markInLog() {
        inLog = true;
    }

    boolean isLeader(ClassicMember member) {
        return member.id().equals(leaderId);
    }

    @Nullable
    ClassicMember find(String memberId) {
        return members.get(memberId);
    }

    @Nullable
    ClassicMember findStatic(String instanceId) {
        String memberId = memberIdByInstance.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    /**
     * Finds the member that sent a request.
     *
     * @throws GroupException FENCED_INSTANCE_ID if another member has taken over its instance id,
     *     UNKNOWN_MEMBER_ID if it is not a member
     */
    ClassicMember member(String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            ClassicMember owner = findStatic(instanceId);
            if (owner != null && !owner.id().equals(memberId)) {
                throw new GroupException(
                        ErrorCode.FENCED_INSTANCE_ID,
                        "Another process took over group.instance.id "
                                + instanceId
                                + " in group "
                                + groupId
                                + ". Give each process a unique id.");
            }
            if (owner == null) {
                throw unknownMember(memberId);
            }
            return owner;
        }
        ClassicMember member = members.get(memberId);
        if (member == null) {
            throw unknownMember(memberId);
        }
        return member;
    }

    private GroupException unknownMember(String memberId) {
        return new GroupException(
                ErrorCode.UNKNOWN_MEMBER_ID, "Group " + groupId + " has no member " + memberId + ": it must rejoin.");
    }

    void checkGeneration(int claimed) {
        if (claimed != generation) {
            throw new GroupException(
                    ErrorCode.ILLEGAL_GENERATION,
                    "Group "
                            + groupId
                            + " is in generation "
                            + generation
                            + ", not "
                            + claimed
                            + ": the member must rejoin.");
        }
    }

    void add(ClassicMember member, String protocolType) {
        if (members.isEmpty()) {
            this.protocolType = protocolType;
        }
        members.put(member.id(), member);
        if (member.instanceId() != null) {
            memberIdByInstance.put(member.instanceId(), member.id());
        }
        if (leaderId == null) {
            leaderId = member.id();
        }
        if (member.join != null) {
            joined++;
        }
        removePending(member.id());
        countProtocols(member, 1);
        newMemberAdded = true;
    }

    void remove(ClassicMember member) {
        members.remove(member.id());
        if (member.instanceId() != null) {
            memberIdByInstance.remove(member.instanceId(), member.id());
        }
        if (member.join != null) {
            joined--;
        }
        pendingSync.remove(member.id());
        countProtocols(member, -1);
        if (isLeader(member)) {
            leaderId = members.isEmpty() ? null : members.keySet().iterator().next();
        }
    }

    /** Replaces a static member with its new incarnation. */
    void replace(ClassicMember former, ClassicMember successor) {
        boolean led = isLeader(former);
        successor.assign(former.assignment());
        remove(former);
        add(successor, protocolType);
        if (led) {
            leaderId = successor.id();
        }
    }

    void update(
            ClassicMember member,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            List<ClassicMember.Protocol> protocols) {
        countProtocols(member, -1);
        member.update(rebalanceTimeoutMs, sessionTimeoutMs, protocols);
        countProtocols(member, 1);
    }

    void assign(ClassicMember member, ByteBuffer assignment) {
        charge((long) assignment.remaining() - member.assignment().remaining());
        member.assign(assignment);
    }

    @Override
    public void chargeMembersTo(LongConsumer next) {
        account.accept(-memberBytes);
        account = next;
        account.accept(memberBytes);
    }

    private void charge(long bytes) {
        memberBytes += bytes;
        account.accept(bytes);
    }

    private void countProtocols(ClassicMember member, int change) {
        charge(change * member.heapBytes());
        subscriptions = null;
        for (ClassicMember.Protocol protocolEntry : member.protocols()) {
            protocolSupport.merge(protocolEntry.name(), change, Integer::sum);
            protocolSupport.remove(protocolEntry.name(), 0);
        }
    }

    /** Parks a JoinGroup request, and returns the one that was previously parked for the member. */
    @Nullable
    ParkedRequest<JoinGroupResponse> park(ClassicMember member, @Nullable ParkedRequest<JoinGroupResponse> join) {
        ParkedRequest<JoinGroupResponse> former = member.join;
        joined += (join == null ? 0 : 1) - (former == null ? 0 : 1);
        member.join = join;
        return former;
    }

    boolean allHaveJoined() {
        return joined == members.size() && pending.isEmpty();
    }

    int joined() {
        return joined;
    }

    /**
     * Whether a member with these protocols is compatible with all other members.
     *
     * @param self the joining member if it is already in the group; its previous protocols are ignored
     */
    boolean accepts(@Nullable ClassicMember self, String protocolType, List<ClassicMember.Protocol> protocols) {
        if (protocolType.isEmpty() || protocols.isEmpty()) {
            return false;
        }
        int others = members.size() - (self == null ? 0 : 1);
        if (others == 0) {
            return self == null || protocolType.equals(this.protocolType);
        }
        if (!protocolType.equals(this.protocolType)) {
            return false;
        }
        for (ClassicMember.Protocol candidate : protocols) {
            int support = protocolSupport.getOrDefault(candidate.name(), 0);
            if (self != null && self.protocols().stream().anyMatch(p -> p.name().equals(candidate.name()))) {
                support--;
            }
            if (support == others) {
                return true;
            }
        }
        return false;
    }

    /**
     * Selects the protocol with the most votes. Each member votes for the first of its protocols that all members
     * support; ties go to the oldest member's vote. Null if the group is empty.
     */
    @Nullable
    String selectProtocol() {
        Map<String, Integer> votes = new LinkedHashMap<>();
        for (ClassicMember member : members.values()) {
            for (ClassicMember.Protocol protocolEntry : member.protocols()) {
                if (protocolSupport.getOrDefault(protocolEntry.name(), 0) == members.size()) {
                    votes.merge(protocolEntry.name(), 1, Integer::sum);
                    break;
                }
            }
        }
        String elected = null;
        int maxVotes = 0;
        for (Map.Entry<String, Integer> vote : votes.entrySet()) {
            if (vote.getValue() > maxVotes) {
                elected = vote.getKey();
                maxVotes = vote.getValue();
            }
        }
        return elected;
    }

    /** Ensures that the leader is a member that has rejoined. Returns false if no member has. */
    boolean electJoinedLeader() {
        ClassicMember leader = leaderId == null ? null : members.get(leaderId);
        if (leader != null && leader.join != null) {
            return true;
        }
        for (ClassicMember member : members.values()) {
            if (member.join != null) {
                leaderId = member.id();
                return true;
            }
        }
        return false;
    }

    void transitionTo(ClassicGroupState state, long wallMs) {
        this.state = state;
        this.stateSinceMs = wallMs;
    }

    void nextGeneration(long wallMs) {
        generation++;
        protocol = selectProtocol();
        transitionTo(members.isEmpty() ? ClassicGroupState.EMPTY : ClassicGroupState.COMPLETING_REBALANCE, wallMs);
    }

    /** Restores the group's fields from its record. */
    void restore(
            int generation,
            @Nullable String protocol,
            @Nullable String leaderId,
            ClassicGroupState state,
            String protocolType) {
        this.generation = generation;
        this.protocol = protocol;
        this.leaderId = leaderId;
        this.state = state;
        this.protocolType = protocolType;
        this.inLog = true;
    }

    /** The largest rebalance timeout of any member. */
    int rebalanceTimeoutMs() {
        int longest = 0;
        for (ClassicMember member : members.values()) {
            longest = Math.max(longest, member.rebalanceTimeoutMs());
        }
        return longest;
    }

    /** Pending members: they received MEMBER_ID_REQUIRED and have not yet rejoined with their id. */
    Set<String> pending() {
        return Collections.unmodifiableSet(pending);
    }

    void addPending(String memberId) {
        if (pending.add(memberId)) {
            charge(ClassicMember.baseBytes(memberId));
        }
    }

    boolean removePending(String memberId) {
        boolean removed = pending.remove(memberId);
        if (removed) {
            charge(-ClassicMember.baseBytes(memberId));
        }
        return removed;
    }

    /** Members of this generation that have not yet sent SyncGroup. */
    Set<String> pendingSync() {
        return pendingSync;
    }

    /** A copy of the members, because processing one member may remove others. */
    List<ClassicMember> membersSnapshot() {
        return new ArrayList<>(members.values());
    }

    @Override
    public int size() {
        return members.size();
    }

    @Override
    public boolean hasMember(String memberId, @Nullable String instanceId) {
        return members.containsKey(memberId) || (instanceId != null && memberIdByInstance.containsKey(instanceId));
    }

    static ByteBuffer copy(ByteBuffer bytes) {
        ByteBuffer copy = ByteBuffer.allocate(bytes.remaining());
        copy.put(0, bytes, bytes.position(), bytes.remaining());
        return copy.asReadOnlyBuffer();
    }
}
