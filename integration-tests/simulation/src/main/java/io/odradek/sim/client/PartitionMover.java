package io.odradek.sim.client;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.odradek.wire.message.AlterPartitionReassignmentsResponse;
import io.odradek.wire.message.ElectLeadersRequest;
import io.odradek.wire.message.ElectLeadersRequest.TopicPartitions;
import io.odradek.wire.message.ElectLeadersResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An admin client that randomly reassigns partitions, cancels reassignments, and triggers preferred leader elections.
 */
public final class PartitionMover {
    private static final long MS = SimClient.MS;
    private static final short MOVE_VERSION = 1;
    private static final short ELECT_VERSION = 2;
    private static final byte PREFERRED = 0;

    private final SimClient client;
    private final ClientHistory history;
    private final List<SimPartition> partitions;
    private final List<Integer> brokers;
    private final int replicas;
    private final long everyMsMax;
    private final Map<String, Long> outcomes = new TreeMap<>();
    private boolean settled;

    /**
     * @param everyMsMax the longest time between two operations
     */
    public PartitionMover(
            SimClient client,
            ClientHistory history,
            List<SimPartition> partitions,
            List<Integer> brokers,
            int replicas,
            long everyMsMax) {
        this.client = client;
        this.history = history;
        this.partitions = partitions;
        this.brokers = brokers;
        this.replicas = replicas;
        this.everyMsMax = everyMsMax;
    }

    public void begin() {
        client.after(client.random().nextLong(everyMsMax) * MS, () -> {
            if (!settled) {
                act();
                begin();
            }
        });
    }

    /** Starts no further operations; reassignments in progress continue. */
    public void settle() {
        settled = true;
    }

    /** Counts the responses by operation and error code. */
    public Map<String, Long> outcomes() {
        return outcomes;
    }

    private void act() {
        SimPartition at = partitions.get(client.random().nextInt(partitions.size()));
        switch (client.random().nextInt(5)) {
            case 0 -> move(at, null);
            case 1 -> elect(at);
            default -> move(at, someBrokers());
        }
    }

    private List<Integer> someBrokers() {
        List<Integer> left = new ArrayList<>(brokers);
        List<Integer> chosen = new ArrayList<>();
        while (chosen.size() < replicas) {
            int index = client.random().nextInt(left.size());
            chosen.add(left.get(index));
            left.subList(index, index + 1).clear();
        }
        return chosen;
    }

    private void move(SimPartition at, @Nullable List<Integer> to) {
        client.call(
                client.anyBroker(),
                AlterPartitionReassignmentsRequest.builder()
                        .timeoutMs(2000)
                        .allowReplicationFactorChange(true)
                        .topics(List.of(new ReassignableTopic(
                                at.topic(), List.of(new ReassignablePartition(at.partition(), to)))))
                        .build(),
                MOVE_VERSION,
                body -> {
                    var response = (AlterPartitionReassignmentsResponse) body;
                    short code = response.errorCode() != 0
                            ? response.errorCode()
                            : response.responses()
                                    .getFirst()
                                    .partitions()
                                    .getFirst()
                                    .errorCode();
                    recordOutcome(
                            at,
                            to == null ? "reassignment cancelled" : "partition reassigned",
                            to == null ? "cancel the reassignment" : "reassign to " + to,
                            code);
                },
                reason -> {});
    }

    private void elect(SimPartition at) {
        client.call(
                client.anyBroker(),
                ElectLeadersRequest.builder()
                        .electionType(PREFERRED)
                        .topicPartitions(List.of(new TopicPartitions(at.topic(), List.of(at.partition()))))
                        .timeoutMs(2000)
                        .build(),
                ELECT_VERSION,
                body -> {
                    var response = (ElectLeadersResponse) body;
                    short code = response.errorCode();
                    if (code == 0 && !response.replicaElectionResults().isEmpty()) {
                        code = response.replicaElectionResults()
                                .getFirst()
                                .partitionResult()
                                .getFirst()
                                .errorCode();
                    }
                    recordOutcome(at, "preferred leader", "preferred leader", code);
                },
                reason -> {});
    }

    private void recordOutcome(SimPartition at, String act, String what, short code) {
        ErrorCode error = ErrorCode.forCode(code);
        outcomes.merge(act + ": " + error, 1L, Long::sum);
        history.trace("operator " + client.host(), at, what + ": " + error);
        switch (error) {
            case NONE,
                    NO_REASSIGNMENT_IN_PROGRESS,
                    INVALID_REPLICA_ASSIGNMENT,
                    ELECTION_NOT_NEEDED,
                    PREFERRED_LEADER_NOT_AVAILABLE,
                    NOT_CONTROLLER,
                    REQUEST_TIMED_OUT -> {}
            default -> history.unexpected("operator " + client.host(), what + ": " + error);
        }
    }
}
