package io.odradek.broker.coordinator.group.sim;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated KIP-848 consumer: it heartbeats, revokes what is no longer assigned, acknowledges that, and takes new
 * partitions. After a lost response it sends all fields again.
 */
final class SimConsumerMember extends SimMember {
    private static final int REBALANCE_MS = 20_000;
    private static final int HEARTBEAT_MS = 2_000;
    private static final int COMMIT_MS = 2_000;
    private static final int REQUEST_TIMEOUT_MS = 3_000;
    private static final int LEAVE_EPOCH = -1;
    private static final int LEAVE_STATIC_EPOCH = -2;

    private final SimGroup group;
    private final @Nullable String instanceId;
    private final int version;
    private final SimOffsets offsets;
    private final Set<Integer> owned = new TreeSet<>();
    private @Nullable Set<Integer> assigned;
    private String memberId = "";
    private int epoch;
    private boolean mustSendOwned;
    private boolean mustSendAll;
    private long revokesAtMs;
    private long heartbeatAtMs;
    private long commitAtMs;

    /** Identifies the heartbeat in flight; 0 for none. */
    private long attempt;

    private long attempts;
    private long attemptEndsMs;

    SimConsumerMember(SimGroup group, String name, @Nullable String instanceId, int version) {
        super(group.world(), name);
        this.group = group;
        this.instanceId = instanceId;
        this.version = version;
        this.offsets = new SimOffsets(group, this, name);
    }

    @Override
    void onStart() {
        memberId = version == 0 ? "" : new UUID(world.random.nextLong(), world.random.nextLong()).toString();
        resetMembership(0);
    }

    private void resetMembership(long backoffMs) {
        epoch = 0;
        owned.clear();
        offsets.reset();
        assigned = null;
        attempt = 0;
        mustSendAll = true;
        heartbeatAtMs = world.nowMs() + backoffMs;
    }

    @Override
    void tick() {
        if (attempt != 0 && world.nowMs() >= attemptEndsMs) {
            attempt = 0;
            mustSendAll = true;
        }
        if (epoch > 0) {
            reconcile();
            offsets.advance(owned, committer());
            if (world.nowMs() >= commitAtMs) {
                commitAtMs = world.nowMs() + COMMIT_MS;
                commit();
            }
        }
        if (attempt == 0 && (mustSendOwned || world.nowMs() >= heartbeatAtMs)) {
            heartbeat();
        }
    }

    /** Revokes first, which takes a while, then takes the new partitions. */
    private void reconcile() {
        Set<Integer> target = assigned;
        if (target == null || target.equals(owned)) {
            return;
        }
        if (!target.containsAll(owned)) {
            if (revokesAtMs == 0) {
                revokesAtMs = world.nowMs() + (world.faults ? world.between(0, 3_000) : 0);
            }
            if (world.nowMs() < revokesAtMs) {
                return;
            }
            commit();
            for (int partition : Set.copyOf(owned)) {
                if (!target.contains(partition)) {
                    owned.remove(partition);
                    offsets.reset(partition);
                }
            }
        }
        revokesAtMs = 0;
        owned.addAll(target);
        mustSendOwned = true;
        world.trace(name + " owns " + owned + " at epoch " + epoch);
    }

    private SimOffsets.Committer committer() {
        return new SimOffsets.Committer(memberId, instanceId, epoch);
    }

    private void commit() {
        offsets.commit(committer(), _ -> {}, _ -> {});
    }

    private void heartbeat() {
        boolean all = mustSendAll || epoch == 0;
        ConsumerGroupHeartbeatRequest.Builder request = ConsumerGroupHeartbeatRequest.builder()
                .groupId(group.id())
                .memberId(memberId)
                .memberEpoch(epoch)
                .instanceId(instanceId);
        if (all) {
            request.rebalanceTimeoutMs(REBALANCE_MS).subscribedTopicNames(List.of(SimWorld.TOPIC));
        }
        if (all || mustSendOwned) {
            request.topicPartitions(
                    owned.isEmpty()
                            ? List.of()
                            : List.of(new ConsumerGroupHeartbeatRequest.TopicPartitions(
                                    SimWorld.TOPIC_ID, List.copyOf(owned))));
        }
        mustSendOwned = false;
        mustSendAll = false;
        heartbeatAtMs = world.nowMs() + HEARTBEAT_MS;
        attemptEndsMs = world.nowMs() + REQUEST_TIMEOUT_MS;
        attempt = ++attempts;
        long own = attempt;
        send(request.build(), response -> {
            if (attempt == own) {
                attempt = 0;
                onResponse(response);
            }
        });
    }

    private void send(ConsumerGroupHeartbeatRequest request, Consumer<ConsumerGroupHeartbeatResponse> arrived) {
        int incarnation = incarnation();
        group.net()
                .<ConsumerGroupHeartbeatResponse>call(
                        name,
                        version,
                        (to, from, reply, now, out) -> to.consumerGroupHeartbeat(from, request, reply, now, out),
                        _ -> {},
                        response -> whenAwake(incarnation, () -> arrived.accept(response)));
    }

    private void onResponse(ConsumerGroupHeartbeatResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        switch (error) {
            case NONE -> {
                String own = response.memberId();
                if (own != null) {
                    memberId = own;
                }
                epoch = response.memberEpoch();
                var assignment = response.assignment();
                if (assignment != null) {
                    Set<Integer> fresh = new TreeSet<>();
                    assignment.topicPartitions().forEach(t -> fresh.addAll(t.partitions()));
                    assigned = fresh;
                    revokesAtMs = 0;
                }
            }
            case FENCED_MEMBER_EPOCH, UNKNOWN_MEMBER_ID -> {
                world.trace(name + " is fenced: " + error);
                resetMembership(0);
            }
            case UNRELEASED_INSTANCE_ID -> resetMembership(1_000);
            case FENCED_INSTANCE_ID -> fenced();
            case GROUP_ID_NOT_FOUND -> resetMembership(500);
            default -> throw new Violation(name + " received unexpected error " + error + response.errorMessage());
        }
    }

    @Override
    void leave() {
        if (epoch > 0) {
            boolean comesBack = instanceId != null && world.chance(0.7);
            send(
                    ConsumerGroupHeartbeatRequest.builder()
                            .groupId(group.id())
                            .memberId(memberId)
                            .memberEpoch(comesBack ? LEAVE_STATIC_EPOCH : LEAVE_EPOCH)
                            .instanceId(instanceId)
                            .build(),
                    _ -> {});
        }
        crash();
    }

    @Override
    boolean isSettled() {
        return epoch > 0 && owned.equals(assigned);
    }

    @Override
    Set<Integer> owned() {
        return owned;
    }

    @Override
    boolean isIn(OwnershipChecker ownership) {
        return epoch > 0 && ownership.consumer(memberId);
    }
}
