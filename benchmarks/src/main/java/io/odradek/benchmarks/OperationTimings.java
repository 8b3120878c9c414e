package io.odradek.benchmarks;

import io.odradek.it.cluster.ApiVersionsProbe;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.SteadyProducer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;

/** Times topic creation, controller failover and node startup. */
record OperationTimings(ProcessCluster cluster) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int CALLS = 15;

    /** One partition led by each node. */
    private static final int WATCHED = 3;

    private static final int RECORDS_PER_SECOND = 200;

    /**
     * The times from the start of a killed node.
     *
     * @param inSyncSeconds until the node is in the ISR of all its partitions
     */
    record Restart(double firstResponseSeconds, double inSyncSeconds) {}

    /** Returns the median time to create a topic. */
    double createTopicMs(String prefix) throws InterruptedException, ExecutionException {
        double[] ms = new double[CALLS];
        for (int i = 0; i < CALLS; i++) {
            var topic = new NewTopic(prefix + "-" + i, 1, (short) 3);
            long startNanos = System.nanoTime();
            cluster.admin().createTopics(List.of(topic)).all().get();
            ms[i] = msSince(startNanos);
        }
        Arrays.sort(ms);
        return ms[CALLS / 2];
    }

    /** Kills the node, and returns the longest time without an acknowledgement on a partition of a new topic. */
    double failOverMs(NodeProcess victim, String topic) throws InterruptedException, ExecutionException {
        cluster.createTopic(topic, WATCHED, 3, Map.of());
        try (var producer = new SteadyProducer(cluster.client(Map.of()), topic, WATCHED, RECORDS_PER_SECOND, 200)) {
            Await.until("records are acknowledged", TIMEOUT, () -> producer.acknowledged() > RECORDS_PER_SECOND);
            long killedNanos = System.nanoTime();
            victim.kill();
            cluster.awaitInSync(topic, 2, TIMEOUT);
            long before = producer.acknowledged();
            Await.until(
                    "records are acknowledged again",
                    TIMEOUT,
                    () -> producer.acknowledged() > before + 3 * RECORDS_PER_SECOND);
            long ended = System.nanoTime();
            long longest = producer.finish().stream()
                    .mapToLong(ackTimes -> ackTimes.longestGapNanos(killedNanos, ended))
                    .max()
                    .orElseThrow();
            return longest / 1e6;
        }
    }

    Restart restart(NodeProcess node) throws InterruptedException, ExecutionException {
        var topics = cluster.admin().listTopics().names().get();
        long startNanos = System.nanoTime();
        node.start();
        var _ = ApiVersionsProbe.firstResponseNanos(node.config().kafkaPort(), TIMEOUT);
        double firstResponse = msSince(startNanos) / 1_000;
        topics.forEach(topic -> cluster.awaitInSync(topic, 3, TIMEOUT));
        return new Restart(firstResponse, msSince(startNanos) / 1_000);
    }

    private static double msSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e6;
    }
}
