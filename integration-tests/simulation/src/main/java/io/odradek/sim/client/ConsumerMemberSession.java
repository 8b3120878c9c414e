package io.odradek.sim.client;

import io.odradek.sim.client.GroupEvent.Owns;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A group member that uses the consumer protocol (KIP-848): its heartbeats report the owned partitions and receive the
 * target assignment. It commits before it revokes, and revokes before it takes new partitions. Like the Java client, it
 * also acknowledges an assignment that changes nothing.
 */
final class ConsumerMemberSession implements MemberSession {
    private static final int VERSION = 1;

    /** Shorter than the session timeout, because the coordinator's clock may run fast. */
    private static final long SAFE_SESSION_MS = SESSION_MS * 85L / 100;

    private static final int LEAVE_EPOCH = -1;
    private static final int STATIC_LEAVE_EPOCH = -2;

    private final MemberContext context;
    private final CoordinatorClient coordinatorClient;
    private final MemberPositions work;
    private final String memberId;
    private final Map<UUID, List<Integer>> lastReported = new TreeMap<>();
    private Set<SimPartition> owned = new TreeSet<>();
    private Map<UUID, List<Integer>> target = new TreeMap<>();
    private int epoch;
    private int round;
    private long sessionValidUntil;
    private boolean sendFullRequest = true;
    private boolean unacknowledged;
    private boolean heartbeatInFlight;
    private boolean heartbeatScheduled;
    private boolean revoking;
    private boolean commitInFlight;
    private boolean closed;

    ConsumerMemberSession(MemberContext context) {
        this.context = context;
        this.coordinatorClient = context.coordinatorClient();
        this.memberId =
                new UUID(context.client().random().nextLong(), context.client().host()).toString();
        this.work = new MemberPositions(
                context.data(),
                context.history(),
                coordinatorClient,
                new GroupOffsetClient(coordinatorClient, context.history()),
                this::sender);
    }

    private GroupOffsetClient.Sender sender() {
        return new GroupOffsetClient.Sender(memberId, context.instanceId(), epoch);
    }

    @Override
    public Set<SimPartition> owned() {
        return closed || epoch <= 0 ? Set.of() : owned;
    }

    @Override
    public String toString() {
        return "epoch %d %s of %s%s".formatted(epoch, owned, target, revoking ? ", revoking" : "");
    }

    @Override
    public void begin() {
        context.data().refresh(context.topics());
        context.client().refresh(context.topics());
        coordinatorClient.afterBackoff(this::heartbeat);
    }

    // ------------------------------------------------------------------ heartbeats

    private void heartbeatAfter(long ms) {
        if (!heartbeatScheduled) {
            heartbeatScheduled = true;
            context.client().after(ms * SimClient.MS, () -> {
                heartbeatScheduled = false;
                heartbeat();
            });
        }
    }

    private void heartbeat() {
        if (closed || heartbeatInFlight) {
            return;
        }
        heartbeatInFlight = true;
        boolean fullRequest = sendFullRequest || epoch == 0;
        Map<UUID, List<Integer>> has = revoking ? new TreeMap<>(lastReported) : ids(owned);
        boolean acknowledges = unacknowledged && !revoking && owned.equals(wanted());
        boolean reportsOwned = fullRequest || acknowledges || !has.equals(lastReported);
        if (reportsOwned) {
            unacknowledged &= !acknowledges;
            lastReported.clear();
            lastReported.putAll(has);
        }
        long sentAt = context.client().nowNanos();
        coordinatorClient.request(
                ConsumerGroupHeartbeatRequest.builder()
                        .groupId(context.group())
                        .memberId(memberId)
                        .memberEpoch(epoch)
                        .instanceId(context.instanceId())
                        .rebalanceTimeoutMs(fullRequest ? REBALANCE_MS : -1)
                        .subscribedTopicNames(fullRequest ? context.topics() : null)
                        .subscribedTopicRegex(null)
                        .topicPartitions(reportsOwned ? toTopicPartitions(epoch == 0 ? Map.of() : has) : null)
                        .build(),
                VERSION,
                3000,
                response -> {
                    heartbeatInFlight = false;
                    onResponse((ConsumerGroupHeartbeatResponse) response, fullRequest, sentAt);
                },
                reason -> {
                    heartbeatInFlight = false;
                    sendFullRequest = true;
                    heartbeatAfter(100);
                });
    }

    private static List<TopicPartitions> toTopicPartitions(Map<UUID, List<Integer>> partitions) {
        List<TopicPartitions> all = new ArrayList<>();
        partitions.forEach((topic, numbers) -> all.add(new TopicPartitions(topic, numbers)));
        return all;
    }

    private void onResponse(ConsumerGroupHeartbeatResponse response, boolean fullRequest, long sentAt) {
        if (closed) {
            return;
        }
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        switch (error) {
            case NONE -> {
                if (fullRequest) {
                    sendFullRequest = false;
                }
                epoch = response.memberEpoch();
                sessionValidUntil = sentAt + SAFE_SESSION_MS * SimClient.MS;
                ConsumerGroupHeartbeatResponse.Assignment assignment = response.assignment();
                if (assignment != null) {
                    unacknowledged = true;
                    target = new TreeMap<>();
                    assignment.topicPartitions().forEach(topic -> target.put(topic.topicId(), topic.partitions()));
                }
                recordOwnership();
                reconcile();
                heartbeatAfter(HEARTBEAT_MS);
            }
            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH -> {
                onFenced();
                heartbeatAfter(50);
            }
            case FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID -> {
                end();
                context.fenced().run();
            }
            default -> {
                if (!coordinatorClient.shouldRetry(error)) {
                    context.reportUnexpected(
                            "unexpected %s from ConsumerGroupHeartbeat: %s".formatted(error, response.errorMessage()));
                }
                sendFullRequest = true;
                heartbeatAfter(150);
            }
        }
    }

    /** The member was fenced: it drops all partitions and rejoins. */
    private void onFenced() {
        round++;
        epoch = 0;
        sendFullRequest = true;
        target = new TreeMap<>();
        work.drop();
        owned = new TreeSet<>();
        recordOwnership();
    }

    private void recordOwnership() {
        context.history()
                .onGroupEvent(new Owns(
                        context.group(),
                        context.member(),
                        GroupEvent.Protocol.CONSUMER,
                        epoch,
                        new TreeSet<>(owned),
                        context.client().nowNanos(),
                        sessionValidUntil,
                        coordinatorClient.coordinator()));
    }

    // ------------------------------------------------------------------ reconciliation

    private Map<UUID, List<Integer>> ids(Set<SimPartition> partitions) {
        Map<UUID, List<Integer>> all = new TreeMap<>();
        for (SimPartition at : partitions) {
            all.computeIfAbsent(context.client().topicId(at.topic()), _ -> new ArrayList<>())
                    .add(at.partition());
        }
        return all;
    }

    /** The target assignment; null while a topic id has no known name. */
    private @Nullable Set<SimPartition> wanted() {
        Set<SimPartition> wanted = new TreeSet<>();
        for (Map.Entry<UUID, List<Integer>> topic : target.entrySet()) {
            String name = context.client().topicName(topic.getKey());
            if (name == null) {
                context.client().refresh(context.topics());
                return null;
            }
            topic.getValue().forEach(number -> wanted.add(new SimPartition(name, number)));
        }
        return wanted;
    }

    private void reconcile() {
        Set<SimPartition> wanted = wanted();
        if (revoking || wanted == null || wanted.equals(owned)) {
            return;
        }
        Set<SimPartition> revoked = new TreeSet<>(owned);
        revoked.removeAll(wanted);
        if (revoked.isEmpty()) {
            assign(wanted);
            return;
        }
        revoking = true;
        int here = round;
        work.pause(revoked);
        owned.removeAll(revoked);
        recordOwnership();
        work.commit(sender(), revoked, () -> {
            revoking = false;
            if (!closed && here == round) {
                work.forget(revoked);
                heartbeat();
            }
        });
    }

    private void assign(Set<SimPartition> wanted) {
        Set<SimPartition> fresh = new TreeSet<>(wanted);
        fresh.removeAll(owned);
        owned = wanted;
        recordOwnership();
        work.begin(fresh);
        heartbeat();
    }

    // ------------------------------------------------------------------ commit and leave

    @Override
    public void commit() {
        if (!closed && epoch > 0 && !commitInFlight) {
            commitInFlight = true;
            work.commit(sender(), owned, () -> commitInFlight = false);
        }
    }

    @Override
    public void leave(Runnable onLeft) {
        work.pause(owned);
        if (closed || epoch == 0) {
            end();
            onLeft.run();
            return;
        }
        work.commit(sender(), owned, () -> sendLeave(onLeft));
    }

    private void sendLeave(Runnable onLeft) {
        end();
        coordinatorClient.request(
                ConsumerGroupHeartbeatRequest.builder()
                        .groupId(context.group())
                        .memberId(memberId)
                        .instanceId(context.instanceId())
                        .memberEpoch(context.instanceId() == null ? LEAVE_EPOCH : STATIC_LEAVE_EPOCH)
                        .rebalanceTimeoutMs(-1)
                        .subscribedTopicNames(null)
                        .subscribedTopicRegex(null)
                        .topicPartitions(null)
                        .build(),
                VERSION,
                3000,
                response -> onLeft.run(),
                reason -> onLeft.run());
    }

    private void end() {
        if (!closed) {
            closed = true;
            work.drop();
            owned = new TreeSet<>();
            recordOwnership();
        }
    }
}
