package io.odradek.sim.client;

import io.odradek.sim.client.ShareEvent.LeaderTerms;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * One share consumer process. It sends heartbeats, and has a {@link SimShareSession} with each leader of its
 * partitions.
 */
public final class SimShareConsumer {
    private static final long MS = SimClient.MS;
    private static final int HEARTBEAT_VERSION = 1;
    private static final List<String> TOPICS = List.of(ShareGroupPlan.TOPIC);

    private final SimClient client;
    private final ClientHistory history;
    private final LeaderTerms leaderTerms;
    private final CoordinatorClient coordinatorClient;
    private final String member;
    private final Set<Integer> brokers = new HashSet<>();
    private List<SimPartition> assigned = List.of();
    private int epoch;

    public SimShareConsumer(SimClient client, ClientHistory history, LeaderTerms leaderTerms) {
        this.client = client;
        this.history = history;
        this.leaderTerms = leaderTerms;
        this.coordinatorClient = new CoordinatorClient(client, ShareGroupPlan.GROUP);
        this.member = "worker-" + client.host();
    }

    public void begin() {
        heartbeat();
        findLeaders();
    }

    /** Crashes while holding its records. The brokers may or may not see its connections close. */
    public void crash() {
        client.die(client.random().nextBoolean());
    }

    private void heartbeat() {
        coordinatorClient.request(
                new ShareGroupHeartbeatRequest(ShareGroupPlan.GROUP, member, epoch, null, epoch == 0 ? TOPICS : null),
                HEARTBEAT_VERSION,
                3_000,
                response -> onHeartbeatResponse((ShareGroupHeartbeatResponse) response),
                _ -> rejoin());
    }

    private void onHeartbeatResponse(ShareGroupHeartbeatResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            boolean fenced = error == ErrorCode.UNKNOWN_MEMBER_ID || error == ErrorCode.FENCED_MEMBER_EPOCH;
            if (!coordinatorClient.shouldRetry(error) && !fenced) {
                history.unexpected(member, error + " from ShareGroupHeartbeat");
            }
            rejoin();
            return;
        }
        epoch = response.memberEpoch();
        ShareGroupHeartbeatResponse.Assignment assignment = response.assignment();
        if (assignment != null) {
            assigned = assignment.topicPartitions().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(partition -> new SimPartition(ShareGroupPlan.TOPIC, partition))
                    .toList();
        }
        client.after(response.heartbeatIntervalMs() * MS, this::heartbeat);
    }

    /** A lost response may have carried an assignment. */
    private void rejoin() {
        epoch = 0;
        coordinatorClient.afterBackoff(this::heartbeat);
    }

    private void findLeaders() {
        for (SimPartition at : assigned) {
            OptionalInt leader = client.leader(at);
            if (leader.isEmpty()) {
                client.refresh(TOPICS);
            } else if (brokers.add(leader.getAsInt())) {
                int broker = leader.getAsInt();
                new SimShareSession(client, history, leaderTerms, member, broker, () -> ledBy(broker)).step();
            }
        }
        client.after(200 * MS, this::findLeaders);
    }

    private List<SimPartition> ledBy(int broker) {
        return assigned.stream()
                .filter(at -> client.leader(at).orElse(-1) == broker)
                .toList();
    }
}
