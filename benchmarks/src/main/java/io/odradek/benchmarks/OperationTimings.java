package io.odradek.benchmarks;

import io.odradek.benchmarks.report.ScalingCurves;
import io.odradek.benchmarks.report.Unit;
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

/**
 * Measures topic creation, controller failover and node startup in a cluster of a given size.
 *
 * @param partitions the cluster's approximate partition count
 */
record OperationTimings(ProcessCluster cluster, ScalingCurves curves, int partitions) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int CALLS = 15;

    /** One partition led by each node. */
    private static final int WATCHED = 3;

    private static final int RECORDS_PER_SECOND = 200;

    void measure() throws InterruptedException, ExecutionException {
        createTopics();
        NodeProcess victim = cluster.activeController();
        failOver(victim);
        start(victim);
    }

    private void createTopics() throws InterruptedException, ExecutionException {
        double[] ms = new double[CALLS];
        for (int i = 0; i < CALLS; i++) {
            var topic = new NewTopic("created-" + partitions + "-" + i, 1, (short) 3);
            long startNanos = System.nanoTime();
            cluster.admin().createTopics(List.of(topic)).all().get();
            ms[i] = msSince(startNanos);
        }
        Arrays.sort(ms);
        curves.add(partitions, "creating a topic", Unit.MS, ms[CALLS / 2]);
    }

    private void failOver(NodeProcess victim) throws InterruptedException, ExecutionException {
        String topic = "watched-" + partitions;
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
            curves.add(partitions, "kill -9 of the active controller: longest unavailability", Unit.MS, longest / 1e6);
        }
    }

    private void start(NodeProcess node) throws InterruptedException, ExecutionException {
        var topics = cluster.admin().listTopics().names().get();
        long startNanos = System.nanoTime();
        node.start();
        var _ = ApiVersionsProbe.firstResponseNanos(node.config().kafkaPort(), TIMEOUT);
        curves.add(partitions, "its restart: first response", Unit.SECONDS, msSince(startNanos) / 1_000);
        topics.forEach(topic -> cluster.awaitInSync(topic, 3, TIMEOUT));
        curves.add(partitions, "all in sync", Unit.SECONDS, msSince(startNanos) / 1_000);
    }

    private static double msSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e6;
    }
}
