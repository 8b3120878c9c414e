package io.odradek.sim.mixed.client;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.client.CoordinatorClient;
import io.odradek.sim.mixed.model.MixedCheckers;
import io.odradek.sim.mixed.model.ShareDeliveryChecker;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.Optional;

/** A member of the share group, with a {@link ShareFetcher} for each broker. */
public final class MixedShareConsumer {
    /** About how long a {@link ShareFetcher} pauses after a response. */
    public static final long MEAN_PAUSE_MS = 350;

    private final MixedClient client;
    private final MixedCheckers checkers;
    private final CoordinatorClient coordinator;
    private final List<Integer> brokers;
    private List<PartitionKey> assigned = List.of();
    private int memberEpoch;

    public MixedShareConsumer(MixedClient client, MixedCheckers checkers, List<Integer> brokers) {
        this.client = client;
        this.checkers = checkers;
        this.coordinator = client.groupCoordinator(ShareDeliveryChecker.GROUP);
        this.brokers = brokers;
    }

    public void start() {
        heartbeat();
        brokers.forEach(broker -> new ShareFetcher(client, checkers, broker, () -> assigned).poll());
    }

    /** Empty once the partition is assigned and every record that the group must receive was delivered. */
    public Optional<String> lag(PartitionKey key) {
        return assigned.contains(key)
                ? checkers.shares().undelivered(key, client.nowMs())
                : Optional.of("the share group has not assigned " + key);
    }

    private void heartbeat() {
        var request = new ShareGroupHeartbeatRequest(
                ShareDeliveryChecker.GROUP, client.id(), memberEpoch, null, memberEpoch == 0 ? MixedPlan.TOPICS : null);
        client.send(
                coordinator,
                request,
                1,
                ShareGroupHeartbeatResponse.class,
                (response, _) -> onHeartbeat(response),
                this::rejoin);
    }

    private void onHeartbeat(ShareGroupHeartbeatResponse response) {
        if (!client.succeeded(
                coordinator,
                response.errorCode(),
                response,
                ErrorCode.UNKNOWN_MEMBER_ID,
                ErrorCode.FENCED_MEMBER_EPOCH)) {
            client.backOff(this::rejoin);
            return;
        }
        memberEpoch = response.memberEpoch();
        var assignment = response.assignment();
        if (assignment != null) {
            assigned = assignment.topicPartitions().stream()
                    .flatMap(topic ->
                            topic.partitions().stream().map(partition -> new PartitionKey(topic.topicId(), partition)))
                    .toList();
            assigned.forEach(checkers.shares()::assigned);
        }
        client.after(response.heartbeatIntervalMs(), this::heartbeat);
    }

    /** A lost response may have carried an assignment. */
    private void rejoin() {
        memberEpoch = 0;
        heartbeat();
    }
}
