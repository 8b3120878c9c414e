package io.odradek.broker.coordinator.group.sim;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.message.ConsumerProtocolAssignment;
import io.odradek.wire.message.ConsumerProtocolSubscription;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.JoinGroupResponse.JoinGroupResponseMember;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupRequest.MemberIdentity;
import io.odradek.wire.message.LeaveGroupResponse;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.odradek.wire.message.SyncGroupResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A simulated classic consumer: it joins, assigns if it is the leader, heartbeats, commits, and revokes everything and
 * rejoins when the group rebalances.
 */
final class SimClassicMember extends SimMember {
    private static final int SESSION_MS = 10_000;
    private static final int REBALANCE_MS = 20_000;
    private static final int HEARTBEAT_MS = 3_000;
    private static final int COMMIT_MS = 2_000;
    private static final int REQUEST_TIMEOUT_MS = 5_000;

    private enum Phase {
        UNJOINED,
        JOINING,
        SYNCING,
        STABLE
    }

    private final SimGroup group;
    private final @Nullable String instanceId;
    private final int joinVersion;
    private final SimOffsets offsets;
    private final Set<Integer> owned = new TreeSet<>();
    private Phase phase = Phase.UNJOINED;
    private String memberId = "";
    private int generation = -1;
    private boolean leads;
    private int partitionsAssigned;

    /** Identifies the JoinGroup or SyncGroup in flight; responses to older ones are ignored. */
    private long attempt;

    private long attemptEndsMs;
    private long retryAtMs;
    private long heartbeatAtMs;
    private long lastResponseMs;
    private long commitAtMs;
    private long busyUntilMs;

    /**
     * @param joinVersion the JoinGroup version; the other requests use matching versions
     */
    SimClassicMember(SimGroup group, String name, @Nullable String instanceId, int joinVersion) {
        super(group.world(), name);
        this.group = group;
        this.instanceId = instanceId;
        this.joinVersion = joinVersion;
        this.offsets = new SimOffsets(group, this, name);
    }

    @Override
    void onStart() {
        memberId = "";
        resetMembership(0);
    }

    private void resetMembership(long backoffMs) {
        phase = Phase.UNJOINED;
        generation = -1;
        leads = false;
        owned.clear();
        offsets.reset();
        attempt++;
        retryAtMs = world.nowMs() + backoffMs;
    }

    @Override
    void tick() {
        switch (phase) {
            case UNJOINED -> {
                if (world.nowMs() >= retryAtMs) {
                    join();
                }
            }
            case JOINING -> resetIfTimedOut();
            case SYNCING -> {
                heartbeatIfDue();
                resetIfTimedOut();
            }
            case STABLE -> work();
        }
    }

    private void resetIfTimedOut() {
        if (world.nowMs() >= attemptEndsMs) {
            resetMembership(0);
        }
    }

    private void heartbeatIfDue() {
        if (world.nowMs() >= heartbeatAtMs) {
            heartbeatAtMs = world.nowMs() + HEARTBEAT_MS;
            heartbeat();
        }
    }

    private void work() {
        if (world.nowMs() - lastResponseMs > SESSION_MS || (leads && partitionsAssigned != world.partitions())) {
            resetMembership(0);
            return;
        }
        offsets.advance(owned, committer());
        heartbeatIfDue();
        if (world.nowMs() >= commitAtMs) {
            commitAtMs = world.nowMs() + COMMIT_MS;
            commit();
        }
    }

    private SimOffsets.Committer committer() {
        return new SimOffsets.Committer(memberId, instanceId, generation);
    }

    private void join() {
        phase = Phase.JOINING;
        attemptEndsMs = world.nowMs() + REBALANCE_MS + REQUEST_TIMEOUT_MS;
        long attemptId = ++attempt;
        JoinGroupRequest request = JoinGroupRequest.builder()
                .groupId(group.id())
                .memberId(memberId)
                .groupInstanceId(instanceId)
                .sessionTimeoutMs(SESSION_MS)
                .rebalanceTimeoutMs(joinVersion == 0 ? -1 : REBALANCE_MS)
                .protocolType("consumer")
                .protocols(List.of(
                        new JoinGroupRequestProtocol("range", subscription()),
                        new JoinGroupRequestProtocol("other", subscription())))
                .build();
        int incarnation = incarnation();
        group.net()
                .<JoinGroupResponse>call(
                        name,
                        joinVersion,
                        (to, from, reply, now, out) -> to.joinGroup(from, request, reply, now, out),
                        _ -> {},
                        response -> whenAwake(incarnation, () -> {
                            if (attempt == attemptId) {
                                joined(response);
                            }
                        }));
    }

    private static ByteBuffer subscription() {
        var subscription = ConsumerProtocolSubscription.builder()
                .topics(List.of(SimWorld.TOPIC))
                .build();
        ByteBuffer bytes = ByteBuffer.allocate(2 + subscription.size((short) 0));
        bytes.putShort((short) 0);
        subscription.write(new WireWriter(bytes), (short) 0);
        return bytes.flip();
    }

    private void joined(JoinGroupResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        switch (error) {
            case NONE -> {
                memberId = response.memberId();
                generation = response.generationId();
                leads = response.leader().equals(memberId);
                partitionsAssigned = world.partitions();
                world.trace(name + " is in generation " + generation + (leads ? ", leads" : ""));
                sync(leads && !response.skipAssignment() ? assign(response.members()) : List.of());
            }
            case MEMBER_ID_REQUIRED -> {
                memberId = response.memberId();
                resetMembership(0);
                join();
            }
            default -> onError(error);
        }
    }

    /** Round robin, by the ids of the members. */
    private List<SyncGroupRequestAssignment> assign(List<JoinGroupResponseMember> members) {
        TreeMap<String, List<Integer>> parts = new TreeMap<>();
        members.forEach(m -> parts.put(m.memberId(), new ArrayList<>()));
        List<List<Integer>> inOrder = new ArrayList<>(parts.values());
        for (int p = 0; p < partitionsAssigned; p++) {
            inOrder.get(p % inOrder.size()).add(p);
        }
        List<SyncGroupRequestAssignment> assignments = new ArrayList<>();
        parts.forEach((id, part) -> assignments.add(new SyncGroupRequestAssignment(id, assignment(part))));
        return assignments;
    }

    private static ByteBuffer assignment(List<Integer> partitions) {
        var assignment = ConsumerProtocolAssignment.builder()
                .assignedPartitions(List.of(new ConsumerProtocolAssignment.TopicPartition(SimWorld.TOPIC, partitions)))
                .build();
        ByteBuffer bytes = ByteBuffer.allocate(2 + assignment.size((short) 0));
        bytes.putShort((short) 0);
        assignment.write(new WireWriter(bytes), (short) 0);
        return bytes.flip();
    }

    private static Set<Integer> read(ByteBuffer assignment) {
        Set<Integer> partitions = new TreeSet<>();
        if (assignment.hasRemaining()) {
            WireReader in = new WireReader(assignment);
            ConsumerProtocolAssignment.read(in, in.int16("version"))
                    .assignedPartitions()
                    .forEach(topic -> partitions.addAll(topic.partitions()));
        }
        return partitions;
    }

    private void sync(List<SyncGroupRequestAssignment> assignments) {
        phase = Phase.SYNCING;
        attemptEndsMs = world.nowMs() + world.between(REQUEST_TIMEOUT_MS, REBALANCE_MS + REQUEST_TIMEOUT_MS);
        heartbeatAtMs = world.nowMs() + HEARTBEAT_MS;
        long attemptId = ++attempt;
        SyncGroupRequest request = SyncGroupRequest.builder()
                .groupId(group.id())
                .memberId(memberId)
                .groupInstanceId(instanceId)
                .generationId(generation)
                .assignments(assignments)
                .build();
        int incarnation = incarnation();
        group.net()
                .<SyncGroupResponse>call(
                        name,
                        instanceId == null ? 0 : 3,
                        (to, from, reply, now, out) -> to.syncGroup(from, request, reply, now, out),
                        response -> {
                            ClassicOwnershipChecker owners = group.classicOwners();
                            if (owners != null && response.errorCode() == 0) {
                                owners.assigned(
                                        request.generationId(),
                                        request.memberId(),
                                        instanceId,
                                        read(response.assignment()));
                            }
                        },
                        response -> whenAwake(incarnation, () -> {
                            if (attempt == attemptId) {
                                synced(response);
                            }
                        }));
    }

    private void synced(SyncGroupResponse response) {
        if (response.errorCode() != 0) {
            onError(ErrorCode.forCode(response.errorCode()));
            return;
        }
        phase = Phase.STABLE;
        attempt++;
        owned.addAll(read(response.assignment()));
        lastResponseMs = world.nowMs();
        heartbeatAtMs = world.nowMs() + HEARTBEAT_MS;
        commitAtMs = world.nowMs() + COMMIT_MS;
        world.trace(name + " owns " + owned + " in generation " + generation);
    }

    private void heartbeat() {
        HeartbeatRequest request = HeartbeatRequest.builder()
                .groupId(group.id())
                .memberId(memberId)
                .groupInstanceId(instanceId)
                .generationId(generation)
                .build();
        int sentGeneration = generation;
        int incarnation = incarnation();
        group.net()
                .<HeartbeatResponse>call(
                        name,
                        instanceId == null ? 0 : 3,
                        (to, from, reply, now, out) -> to.heartbeat(from, request, reply, now, out),
                        _ -> {},
                        response -> whenAwake(incarnation, () -> {
                            if (generation == sentGeneration) {
                                onHeartbeatResult(ErrorCode.forCode(response.errorCode()));
                            }
                        }));
    }

    private void commit() {
        SimOffsets.Committer committer = committer();
        offsets.commit(
                committer,
                partition -> {
                    ClassicOwnershipChecker owners = group.classicOwners();
                    if (owners != null) {
                        owners.committed(committer.generationOrEpoch(), committer.memberId(), instanceId, partition);
                    }
                },
                error -> {
                    if (phase == Phase.STABLE && generation == committer.generationOrEpoch()) {
                        onHeartbeatResult(error);
                    }
                });
    }

    private void onHeartbeatResult(ErrorCode error) {
        if (error == ErrorCode.NONE) {
            lastResponseMs = world.nowMs();
        } else {
            onError(error);
        }
    }

    private void onError(ErrorCode error) {
        world.trace(name + " is rejected: " + error);
        switch (error) {
            case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION -> {
                if (phase == Phase.STABLE && error == ErrorCode.REBALANCE_IN_PROGRESS) {
                    if (isBusy()) {
                        lastResponseMs = world.nowMs();
                        return;
                    }
                }
                resetMembership(0);
                if (world.chance(0.8)) {
                    join();
                }
            }
            case UNKNOWN_MEMBER_ID -> {
                memberId = "";
                resetMembership(100);
            }
            case FENCED_INSTANCE_ID -> fenced();
            default -> throw new Violation(name + " received unexpected error " + error);
        }
    }

    /** Whether it is too busy processing records to rejoin; it keeps sending heartbeats. */
    private boolean isBusy() {
        if (world.faults && world.nowMs() >= busyUntilMs && world.chance(0.1)) {
            busyUntilMs = world.nowMs() + world.between(1_000, 30_000);
        }
        return world.faults && world.nowMs() < busyUntilMs;
    }

    @Override
    void leave() {
        MemberIdentity self = MemberIdentity.builder()
                .memberId(memberId)
                .groupInstanceId(instanceId)
                .build();
        LeaveGroupRequest request = LeaveGroupRequest.builder()
                .groupId(group.id())
                .members(List.of(self))
                .build();
        if (!memberId.isEmpty()) {
            group.net()
                    .<LeaveGroupResponse>call(
                            name,
                            3,
                            (to, from, reply, now, out) -> to.leaveGroup(from, request, reply, now, out),
                            _ -> {},
                            _ -> {});
        }
        crash();
    }

    @Override
    boolean isSettled() {
        return phase == Phase.STABLE;
    }

    int generation() {
        return generation;
    }

    @Override
    Set<Integer> owned() {
        return owned;
    }

    @Override
    boolean isIn(OwnershipChecker ownership) {
        return ownership.classic(memberId, generation) || ownership.consumer(memberId);
    }
}
