package io.odradek.benchmarks.load;

import io.odradek.it.cluster.RawConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/**
 * Sends only the group coordinator requests of a Java consumer with default settings, because thousands of real
 * consumers would saturate the machine. Confined to its thread, except for {@link #owned}.
 */
final class MinimalGroupMember {
    private static final int SESSION_MS = 45_000;
    private static final int REBALANCE_MS = 300_000;
    private static final int CLASSIC_HEARTBEAT_MS = 3_000;
    private static final int RETRY_MS = 100;

    private final RawConnection coordinator;
    private final GroupType protocol;
    private final String group;
    private final String topic;
    private volatile int owned;

    MinimalGroupMember(RawConnection coordinator, GroupType protocol, String group, String topic) {
        this.coordinator = coordinator;
        this.protocol = protocol;
        this.group = group;
        this.topic = topic;
    }

    /** Returns the number of partitions currently assigned to this member. */
    int owned() {
        return owned;
    }

    /** Joins the group and remains a member until the connection is closed. */
    void run() throws IOException, InterruptedException {
        if (protocol == GroupType.CLASSIC) {
            runClassicProtocol();
        } else {
            runConsumerProtocol();
        }
    }

    private void runConsumerProtocol() throws IOException, InterruptedException {
        String id = Uuid.randomUuid().toString();
        var next = heartbeat(id, 0)
                .setRebalanceTimeoutMs(REBALANCE_MS)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(List.of());
        while (true) {
            var response = coordinator.call((short) 1, next, new ConsumerGroupHeartbeatResponseData());
            if (!succeeded(response.errorCode())) {
                continue;
            }
            next = heartbeat(id, response.memberEpoch());
            if (response.assignment() == null) {
                Thread.sleep(response.heartbeatIntervalMs());
                continue;
            }
            var assigned = response.assignment().topicPartitions();
            next.setTopicPartitions(assigned.stream()
                    .map(of -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                            .setTopicId(of.topicId())
                            .setPartitions(of.partitions()))
                    .toList());
            owned = assigned.stream().mapToInt(of -> of.partitions().size()).sum();
        }
    }

    private ConsumerGroupHeartbeatRequestData heartbeat(String id, int epoch) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(id)
                .setMemberEpoch(epoch);
    }

    private void runClassicProtocol() throws IOException, InterruptedException {
        var join = new JoinGroupRequestData()
                .setGroupId(group)
                .setSessionTimeoutMs(SESSION_MS)
                .setRebalanceTimeoutMs(REBALANCE_MS)
                .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE);
        join.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("range")
                        .setMetadata(Utils.toArray(
                                ConsumerProtocol.serializeSubscription(new Subscription(List.of(topic))))));
        while (true) {
            owned = 0;
            var joined = coordinator.call((short) 5, join, new JoinGroupResponseData());
            if (joined.errorCode() == Errors.MEMBER_ID_REQUIRED.code()) {
                join.setMemberId(joined.memberId());
            } else if (succeeded(joined.errorCode()) && sync(joined)) {
                awaitRebalance(joined);
            }
        }
    }

    private boolean sync(JoinGroupResponseData joined) throws IOException, InterruptedException {
        List<SyncGroupRequestAssignment> assignments = new ArrayList<>();
        for (var member : joined.members()) { // Only the group leader receives the member list.
            var assignment = new Assignment(List.of(new TopicPartition(topic, assignments.size())));
            assignments.add(new SyncGroupRequestAssignment()
                    .setMemberId(member.memberId())
                    .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(assignment))));
        }
        var sync = new SyncGroupRequestData()
                .setGroupId(group)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId())
                .setAssignments(assignments);
        var synced = coordinator.call((short) 3, sync, new SyncGroupResponseData());
        if (!succeeded(synced.errorCode())) {
            return false;
        }
        owned = ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(synced.assignment()))
                .partitions()
                .size();
        return true;
    }

    private void awaitRebalance(JoinGroupResponseData joined) throws IOException, InterruptedException {
        var heartbeat = new HeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId());
        do {
            Thread.sleep(CLASSIC_HEARTBEAT_MS);
        } while (succeeded(coordinator
                .call((short) 3, heartbeat, new HeartbeatResponseData())
                .errorCode()));
    }

    /** Returns false for an error that a client would retry, and throws for a fatal one. */
    private static boolean succeeded(short code) throws InterruptedException {
        Errors error = Errors.forCode(code);
        if (error.exception() instanceof RetriableException) {
            Thread.sleep(RETRY_MS);
        } else if (error != Errors.REBALANCE_IN_PROGRESS) {
            error.maybeThrow();
        }
        return error == Errors.NONE;
    }
}
