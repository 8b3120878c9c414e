package io.odradek.sim.mixed.client;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.mixed.model.MixedCheckers;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The only member of a consumer group (KIP-848). It sometimes seeks back, to read what compaction and retention have left. */
public final class MixedConsumer {
    private final MixedClient client;
    private final OffsetClient offsets;
    private final List<ConsumerFetcher> fetchers;
    private final Map<PartitionKey, Long> positions = new LinkedHashMap<>();
    private Map<PartitionKey, Long> committed = Map.of();
    private List<PartitionKey> assigned = List.of();
    private int memberEpoch;
    private boolean seeks = true;

    public MixedConsumer(
            MixedClient client, MixedCheckers checkers, MixedPlan plan, List<Integer> brokers, boolean readCommitted) {
        this.client = client;
        this.offsets = new OffsetClient(client, checkers);
        this.fetchers = brokers.stream()
                .map(broker -> new ConsumerFetcher(client, checkers, broker, positions, readCommitted, plan))
                .toList();
    }

    public void start() {
        heartbeat();
        fetchers.forEach(ConsumerFetcher::poll);
    }

    public void stopSeeking() {
        seeks = false;
    }

    /** Empty once the group has read and committed the partition up to {@code endOffset}. */
    public Optional<String> lag(PartitionKey key, long endOffset) {
        return committed.getOrDefault(key, -1L) == endOffset
                ? Optional.empty()
                : Optional.of("%s is at %s and has committed %s of %d in %s"
                        .formatted(client.id(), positions.get(key), committed.get(key), endOffset, key));
    }

    private void heartbeat() {
        var request = ConsumerGroupHeartbeatRequest.builder()
                .groupId(offsets.group())
                .memberId(client.id())
                .memberEpoch(memberEpoch)
                .rebalanceTimeoutMs(10_000)
                .subscribedTopicNames(MixedPlan.TOPICS)
                .topicPartitions(MixedClient.byTopic(
                        assigned, PartitionKey::partition, ConsumerGroupHeartbeatRequest.TopicPartitions::new))
                .build();
        client.send(
                offsets.coordinator(),
                request,
                1,
                ConsumerGroupHeartbeatResponse.class,
                (response, _) -> onHeartbeat(response),
                this::heartbeat);
    }

    private void onHeartbeat(ConsumerGroupHeartbeatResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.UNKNOWN_MEMBER_ID || error == ErrorCode.FENCED_MEMBER_EPOCH) {
            memberEpoch = 0;
            assigned = List.of();
            positions.clear();
            client.backOff(this::heartbeat);
        } else if (client.succeeded(offsets.coordinator(), response.errorCode(), response)) {
            memberEpoch = response.memberEpoch();
            var assignment = response.assignment();
            if (assignment != null) {
                assigned = assignment.topicPartitions().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .map(partition -> new PartitionKey(topic.topicId(), partition)))
                        .toList();
                positions.keySet().retainAll(assigned);
            }
            commit(() -> client.after(response.heartbeatIntervalMs(), this::heartbeat));
        } else {
            client.backOff(this::heartbeat);
        }
    }

    private void commit(Runnable then) {
        Map<PartitionKey, Long> changed = new LinkedHashMap<>(positions);
        changed.entrySet().removeAll(committed.entrySet());
        offsets.commit(
                memberEpoch,
                changed,
                () -> offsets.fetch(assigned, fetched -> {
                    committed = fetched;
                    fetched.forEach(positions::putIfAbsent);
                    if (seeks && !assigned.isEmpty() && client.oneIn(2)) {
                        positions.computeIfPresent(
                                client.pick(assigned),
                                (_, position) -> client.oneIn(4) ? 0 : Math.max(0, position - client.nextInt(60)));
                    }
                    then.run();
                }));
    }
}
