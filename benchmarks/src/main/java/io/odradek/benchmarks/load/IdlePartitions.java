package io.odradek.benchmarks.load;

import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** Creates partitions with three replicas that receive one record each and then stay idle. */
public final class IdlePartitions {
    /** Long enough for the checkpoints of the initial writes to finish. */
    public static final Duration SETTLING = Duration.ofSeconds(60);

    private static final int TOPIC_PARTITIONS = 1_000;

    private IdlePartitions() {}

    /** Adds partitions to go from {@code before} to {@code count}. */
    public static void grow(ProcessCluster cluster, int before, int count)
            throws InterruptedException, ExecutionException {
        for (int next = before; next < count; next += TOPIC_PARTITIONS) {
            String topic = "idle-" + next;
            int size = Math.min(TOPIC_PARTITIONS, count - next);
            cluster.createTopic(topic, size, 3, Map.of());
            // Brokers are still creating the logs when the metadata already lists their replicas in the ISR.
            FirstWrites.await(cluster, topic, size);
        }
    }
}
