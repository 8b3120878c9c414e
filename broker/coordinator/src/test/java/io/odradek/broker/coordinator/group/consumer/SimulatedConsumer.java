package io.odradek.broker.coordinator.group.consumer;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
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
 * The heartbeat state machine of a KIP-848 consumer: builds the next request and applies its response. It has no clock
 * and no connection; the caller sends one request at a time and reports lost responses.
 */
public final class SimulatedConsumer {
    /** A partition of a topic. */
    public record Partition(UUID topic, int partition) implements Comparable<Partition> {
        @Override
        public int compareTo(Partition other) {
            int byTopic = topic.compareTo(other.topic);
            return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
        }
    }

    private final String groupId;
    private final String memberId;
    private final @Nullable String instanceId;
    private List<String> topics;
    private @Nullable String regex;
    private @Nullable String assignor;
    private int rebalanceTimeoutMs = 60_000;
    private int epoch;
    private Set<Partition> owned = new TreeSet<>();
    private boolean sendAllFields;
    private boolean sendOwned;
    private boolean sendSubscription;

    public SimulatedConsumer(String groupId, String memberId, @Nullable String instanceId, List<String> topics) {
        this.groupId = groupId;
        this.memberId = memberId;
        this.instanceId = instanceId;
        this.topics = topics;
    }

    public SimulatedConsumer regex(String regex) {
        this.regex = regex;
        sendSubscription = true;
        return this;
    }

    public SimulatedConsumer assignor(String name) {
        this.assignor = name;
        return this;
    }

    public SimulatedConsumer rebalanceTimeoutMs(int ms) {
        this.rebalanceTimeoutMs = ms;
        return this;
    }

    public void subscribe(List<String> others) {
        topics = others;
        sendSubscription = true;
    }

    public String memberId() {
        return memberId;
    }

    public @Nullable String instanceId() {
        return instanceId;
    }

    public int epoch() {
        return epoch;
    }

    /** The partitions that it currently owns. */
    public Set<Partition> owned() {
        return owned;
    }

    /** The next heartbeat: all fields when joining or after a lost response, otherwise only the changed ones. */
    public ConsumerGroupHeartbeatRequest next() {
        boolean everything = epoch == 0 || sendAllFields;
        return request(epoch)
                .rackId(null)
                .rebalanceTimeoutMs(everything ? rebalanceTimeoutMs : -1)
                .subscribedTopicNames(everything || sendSubscription ? topics : null)
                .subscribedTopicRegex(everything || sendSubscription ? regex : null)
                .serverAssignor(everything ? assignor : null)
                .topicPartitions(everything || sendOwned ? claims() : null)
                .build();
    }

    /**
     * The heartbeat that leaves the group.
     *
     * @param leaveEpoch -1 to leave permanently, -2 to leave temporarily
     */
    public ConsumerGroupHeartbeatRequest leaving(int leaveEpoch) {
        return request(leaveEpoch).build();
    }

    private ConsumerGroupHeartbeatRequest.Builder request(int memberEpoch) {
        return ConsumerGroupHeartbeatRequest.builder()
                .groupId(groupId)
                .memberId(memberId)
                .memberEpoch(memberEpoch)
                .instanceId(instanceId);
    }

    private List<ConsumerGroupHeartbeatRequest.TopicPartitions> claims() {
        Map<UUID, List<Integer>> byTopic = new TreeMap<>();
        for (Partition one : owned) {
            byTopic.computeIfAbsent(one.topic, t -> new ArrayList<>()).add(one.partition);
        }
        List<ConsumerGroupHeartbeatRequest.TopicPartitions> claims = new ArrayList<>();
        byTopic.forEach((topic, partitions) ->
                claims.add(new ConsumerGroupHeartbeatRequest.TopicPartitions(topic, partitions)));
        return claims;
    }

    /** Applies the response to {@link #next}. If fenced, it abandons its partitions and rejoins. */
    public ErrorCode onResponse(ConsumerGroupHeartbeatResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            if (error == ErrorCode.FENCED_MEMBER_EPOCH || error == ErrorCode.UNKNOWN_MEMBER_ID) {
                reset();
            }
            return error;
        }
        epoch = response.memberEpoch();
        sendAllFields = false;
        sendOwned = false;
        sendSubscription = false;
        if (response.assignment() != null) {
            Set<Partition> given = new TreeSet<>();
            for (var topic : response.assignment().topicPartitions()) {
                topic.partitions().forEach(p -> given.add(new Partition(topic.topicId(), p)));
            }
            sendOwned = !given.equals(owned);
            owned = given;
        }
        return error;
    }

    /** No response arrived, so it cannot know what the coordinator received. */
    public void onResponseLost() {
        sendAllFields = true;
    }

    /** As after a restart. */
    public void reset() {
        epoch = 0;
        owned = new TreeSet<>();
        sendAllFields = false;
        sendOwned = false;
    }
}
