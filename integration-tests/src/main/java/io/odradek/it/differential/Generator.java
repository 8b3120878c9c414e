package io.odradek.it.differential;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Generates a random sequence of steps from a seed. Each sequence mixes only a few workloads, so that it reaches their
 * deeper states.
 */
final class Generator {
    private static final int STEPS = 40;

    // Each workload gives its operations a weight.
    private static final Map<Operation, Integer> TOPICS = Map.of(
            Operation.CREATE_TOPICS,
            2,
            Operation.DELETE_TOPICS,
            1,
            Operation.ADD_PARTITIONS,
            1,
            Operation.METADATA,
            3,
            Operation.DESCRIBE_TOPICS,
            1,
            Operation.ELECT_OR_REASSIGN,
            1);
    private static final Map<Operation, Integer> CONFIGS =
            Map.of(Operation.ALTER_CONFIGS, 2, Operation.DESCRIBE_CONFIGS, 2, Operation.ACLS, 2, Operation.QUOTAS, 2);
    private static final Map<Operation, Integer> LOG = Map.of(
            Operation.PRODUCE,
            6,
            Operation.FETCH,
            4,
            Operation.FETCH_IN_SESSION,
            3,
            Operation.FETCH_AND_WAIT,
            2,
            Operation.LIST_OFFSETS,
            3,
            Operation.OFFSET_FOR_LEADER_EPOCH,
            1,
            Operation.DELETE_RECORDS,
            1);
    private static final Map<Operation, Integer> UNUSUAL_CLIENTS = Map.of(
            Operation.PRODUCE_MALFORMED,
            6,
            Operation.PRODUCE_WITHOUT_ACKS,
            2,
            Operation.PRODUCE_AND_CLOSE,
            2,
            Operation.ABANDON_FETCH,
            1,
            Operation.STOP_READING,
            1);
    private static final Map<Operation, Integer> TRANSACTIONS = Map.of(
            Operation.INIT_PRODUCER,
            2,
            Operation.PRODUCE_WITH_ID,
            8,
            Operation.ADD_TO_TRANSACTION,
            1,
            Operation.COMMIT_IN_TRANSACTION,
            3,
            Operation.END_TRANSACTION,
            5,
            Operation.DESCRIBE_PRODUCERS,
            3,
            Operation.FETCH,
            3,
            Operation.FETCH_OFFSETS,
            2);
    private static final Map<Operation, Integer> OFFSETS = Map.of(
            Operation.COMMIT_OFFSETS,
            4,
            Operation.FETCH_OFFSETS,
            3,
            Operation.DELETE_OFFSETS,
            1,
            Operation.DELETE_GROUPS,
            1,
            Operation.INSPECT_GROUPS,
            3);
    private static final Map<Operation, Integer> CLASSIC = Map.of(
            Operation.CLASSIC_JOIN,
            7,
            Operation.CLASSIC_SYNC,
            2,
            Operation.CLASSIC_HEARTBEAT,
            3,
            Operation.CLASSIC_LEAVE,
            2,
            Operation.CLASSIC_DESCRIBE,
            2);
    private static final Map<Operation, Integer> CONSUMER =
            Map.of(Operation.CONSUMER_HEARTBEAT, 10, Operation.CONSUMER_LEAVE, 2, Operation.CONSUMER_DESCRIBE, 3);
    private static final Map<Operation, Integer> STREAMS =
            Map.of(Operation.STREAMS_HEARTBEAT, 10, Operation.STREAMS_LEAVE, 2, Operation.STREAMS_DESCRIBE, 3);
    private static final Map<Operation, Integer> SHARE = Map.of(
            Operation.SHARE_CONFIGURE,
            1,
            Operation.SHARE_HEARTBEAT,
            2,
            Operation.SHARE_LEAVE,
            1,
            Operation.SHARE_FETCH,
            7,
            Operation.SHARE_ACKNOWLEDGE,
            3,
            Operation.SHARE_OFFSETS,
            2,
            Operation.SHARE_DESCRIBE,
            1,
            Operation.PRODUCE,
            7,
            Operation.ADD_PARTITIONS,
            1);

    private Generator() {}

    static List<Step> sequence(long seed) {
        Dice dice = new Dice(seed);
        List<Operation> operations = new ArrayList<>();
        for (var workload : workloads(dice)) {
            new TreeMap<>(workload)
                    .forEach((operation, weight) -> operations.addAll(Collections.nCopies(weight, operation)));
        }
        boolean pipelines = dice.oneIn(2);
        List<Step> steps = new ArrayList<>(List.of(new Step(Operation.CREATE_PRIMARY_TOPIC, dice.seed(), false)));
        while (steps.size() < STEPS) {
            var step = new Step(dice.among(operations), dice.seed(), pipelines && !dice.oneIn(3));
            if (dice.oneIn(8)) {
                // Clients repeat requests, also before they have the first response.
                steps.add(new Step(step.operation(), step.seed(), pipelines));
            }
            steps.add(step);
        }
        steps.add(new Step(Operation.READ_STORED_STATE, 0, false));
        if (dice.rarely()) {
            steps.add(1, new Step(Operation.PRODUCE_AS_CROWD, dice.seed(), false));
        }
        return steps;
    }

    private static List<Map<Operation, Integer>> workloads(Dice dice) {
        var workloads = new ArrayList<>(dice.oneOf(
                List.of(TOPICS, CONFIGS, LOG),
                List.of(LOG),
                List.of(LOG, UNUSUAL_CLIENTS),
                List.of(TRANSACTIONS),
                List.of(CLASSIC, OFFSETS),
                List.of(CONSUMER, OFFSETS),
                List.of(CLASSIC, CONSUMER),
                List.of(STREAMS, OFFSETS),
                List.of(SHARE)));
        workloads.addAll(dice.some(() -> dice.oneOf(
                TOPICS,
                TOPICS,
                CONFIGS,
                LOG,
                TRANSACTIONS,
                TRANSACTIONS,
                OFFSETS,
                dice.oneOf(CLASSIC, CONSUMER, STREAMS, SHARE))));
        return workloads;
    }
}
