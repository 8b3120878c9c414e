package io.odradek.benchmarks;

import io.odradek.benchmarks.report.Growth;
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
 * What an operator waits for in a cluster of some size: an administrative call, a failover, a start.
 *
 * @param partitions about as many as the cluster has
 */
record Upsets(ProcessCluster cluster, Growth growth, int partitions) {
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final int CALLS = 15;

    /** Each node leads one. */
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
            long began = System.nanoTime();
            cluster.admin().createTopics(List.of(topic)).all().get();
            ms[i] = msSince(began);
        }
        Arrays.sort(ms);
        growth.add(partitions, "creating a topic", Unit.MS, ms[CALLS / 2]);
    }

    private void failOver(NodeProcess victim) throws InterruptedException, ExecutionException {
        String topic = "watched-" + partitions;
        cluster.createTopic(topic, WATCHED, 3, Map.of());
        try (var producer = new SteadyProducer(cluster.client(Map.of()), topic, WATCHED, RECORDS_PER_SECOND, 200)) {
            Await.until("records flow", PATIENCE, () -> producer.acknowledged() > RECORDS_PER_SECOND);
            long lost = System.nanoTime();
            victim.kill();
            cluster.awaitInSync(topic, 2, PATIENCE);
            long before = producer.acknowledged();
            Await.until("they flow again", PATIENCE, () -> producer.acknowledged() > before + 3 * RECORDS_PER_SECOND);
            long ended = System.nanoTime();
            long longest = producer.finish().stream()
                    .mapToLong(answers -> answers.longestGapNanos(lost, ended))
                    .max()
                    .orElseThrow();
            growth.add(partitions, "kill -9 of the active controller: longest silence", Unit.MS, longest / 1e6);
        }
    }

    private void start(NodeProcess node) throws InterruptedException, ExecutionException {
        var topics = cluster.admin().listTopics().names().get();
        long began = System.nanoTime();
        node.start();
        var _ = ApiVersionsProbe.firstAnswerNanos(node.config().kafkaPort(), PATIENCE);
        growth.add(partitions, "its start: first answer", Unit.SECONDS, msSince(began) / 1_000);
        topics.forEach(topic -> cluster.awaitInSync(topic, 3, PATIENCE));
        growth.add(partitions, "all in sync", Unit.SECONDS, msSince(began) / 1_000);
    }

    private static double msSince(long beganNanos) {
        return (System.nanoTime() - beganNanos) / 1e6;
    }
}
