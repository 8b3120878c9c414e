package io.odradek.benchmarks;

import io.odradek.benchmarks.load.FirstWrites;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Measures administrative operations: cluster startup, topic creation and restarts. */
final class AdminBenchmark implements Benchmark {
    private static final int TOPICS_AT_ONCE = 1_000;
    private static final int TOPICS_ONE_BY_ONE = 1_000;
    private static final String MANY = "many-partitions";
    private static final int PARTITIONS = 2_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Override
    public void run(Trial trial) throws Exception {
        try (var cluster = trial.contender().formatted(3)) {
            start(trial, cluster);
            createTopics(trial, cluster);
        }
        try (var cluster = trial.start()) {
            cluster.createTopic(MANY, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            // Brokers are still creating the logs when the metadata already lists their replicas in the ISR.
            FirstWrites.await(cluster, MANY, PARTITIONS);
            restartNode(trial, cluster);
            restartCluster(trial, cluster);
        }
    }

    private static void start(Trial trial, ProcessCluster cluster) {
        long startNanos = System.nanoTime();
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        Await.until("the first topic is created", TIMEOUT, () -> {
            cluster.admin().createTopics(List.of(topic("first"))).all().get();
            return true;
        });
        trial.addSince("start of three nodes until all respond and a topic is created", startNanos);
    }

    private static void createTopics(Trial trial, ProcessCluster cluster) throws Exception {
        var longTimeouts = Map.of("request.timeout.ms", 300_000, "default.api.timeout.ms", 300_000);
        try (var admin = Admin.create(cluster.client(longTimeouts))) {
            long startNanos = System.nanoTime();
            for (int i = 0; i < TOPICS_ONE_BY_ONE; i++) {
                admin.createTopics(List.of(topic("single-" + i))).all().get();
            }
            double ms = (System.nanoTime() - startNanos) / 1e6;
            trial.add("1,000 topics created one by one: each", Unit.MS, ms / TOPICS_ONE_BY_ONE);

            var topics = IntStream.range(0, TOPICS_AT_ONCE)
                    .mapToObj(i -> topic("bulk-" + i))
                    .toList();
            startNanos = System.nanoTime();
            admin.createTopics(topics).all().get();
            trial.addSince("1,000 topics created in one call", startNanos);
        }
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, 1, (short) 3);
    }

    private static void restartNode(Trial trial, ProcessCluster cluster) {
        long startNanos = System.nanoTime();
        NodeProcess node = cluster.node(1);
        node.stop(TIMEOUT);
        // Wait for the node to leave the ISR first, so that a full ISR proves that it has rejoined.
        cluster.awaitInSync(MANY, 2, TIMEOUT);
        node.start();
        cluster.awaitInSync(MANY, 3, TIMEOUT);
        trial.addSince("restart of a node, 2,000 partitions: SIGTERM until all are in sync", startNanos);
    }

    private static void restartCluster(Trial trial, ProcessCluster cluster) throws Exception {
        long startNanos = System.nanoTime();
        cluster.nodes().forEach(NodeProcess::terminate);
        cluster.nodes().forEach(n -> n.waitForExit(TIMEOUT));
        cluster.nodes().forEach(NodeProcess::start);
        FirstWrites.await(cluster, MANY, PARTITIONS);
        trial.addSince("restart of all nodes, 2,000 partitions: SIGTERM until each accepts a record", startNanos);
    }
}
