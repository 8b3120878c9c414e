package io.odradek.it.matrix;

import io.odradek.it.cluster.ProcessCluster;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Finds the node that coordinates a transactional id: the leader of the __transaction_state partition that the id
 * hashes to.
 */
final class TransactionCoordinators {
    private static final String TOPIC = "__transaction_state";
    private static final int TRIES = 10_000;

    private final Map<Integer, Integer> leaders;
    private final int partitions;

    private TransactionCoordinators(Map<Integer, Integer> leaders, int partitions) {
        this.leaders = leaders;
        this.partitions = partitions;
    }

    /**
     * Returns the current coordinators. Initializes a transactional producer first, which creates the topic if needed.
     */
    static TransactionCoordinators of(ProcessCluster cluster) {
        var bytes = new ByteArraySerializer();
        try (var first = new KafkaProducer<>(cluster.client(Map.of("transactional.id", "matrix")), bytes, bytes)) {
            first.initTransactions();
        }
        return new TransactionCoordinators(
                cluster.leaders(TOPIC), cluster.partitions(TOPIC).size());
    }

    boolean has(int node) {
        return leaders.containsValue(node);
    }

    /** Returns a transactional id that {@code node} coordinates. */
    String idFor(int node, String name) {
        for (int i = 0; i < TRIES; i++) {
            String id = name + "-" + i;
            if (leaders.getOrDefault(Math.abs(id.hashCode() % partitions), -1) == node) {
                return id;
            }
        }
        throw new AssertionError("node " + node + " coordinates no transactions: " + leaders);
    }
}
