package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kills leaders with kill -9 under load, and finally the whole cluster at once. No acknowledged record may be lost,
 * duplicated or reordered. Every partition must accept writes while a node is down, although {@link LongTimeouts no
 * timeout expires}.
 */
@ExtendWith(LogTails.class)
@Smoke
@SideBySide
final class LeaderKillIT {
    private static final String TOPIC = "spool";
    private static final int PARTITIONS = 9;
    private static final int ROUNDS_PER_SECOND = 200;
    private static final int KILLS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ProcessCluster cluster = ProcessCluster.start(LongTimeouts.of(ClusterSpec.combined("leader-kill", 3))
            .with("leader.imbalance.check.interval.seconds", "1")
            .withoutJvmReuse());

    @AfterEach
    void stopCluster() {
        cluster.close();
    }

    @Test
    void nothingAcknowledgedIsLostWhenLeadersDie() throws Exception {
        cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
        List<ProduceResults> results;
        try (var producer =
                new SteadyProducer(cluster.client(LongTimeouts.CLIENT), TOPIC, PARTITIONS, ROUNDS_PER_SECOND, 200)) {
            producer.awaitProgress(ROUNDS_PER_SECOND, TIMEOUT);
            for (int kill = 0; kill < KILLS; kill++) {
                // The second victim is the active controller.
                int controller = cluster.activeController().id();
                killAndRestart(cluster.node(kill == 1 ? controller : controller % 3 + 1), producer);
            }
            results = producer.finish();
        }
        assertNoLoss(results);

        cluster.killAll();
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        cluster.awaitInSync(TOPIC, 3, TIMEOUT);
        assertNoLoss(results);
    }

    private void killAndRestart(NodeProcess victim, SteadyProducer producer) {
        assertTrue(leads(victim), () -> "node " + victim.id() + " leads no partition");
        victim.kill();
        producer.awaitProgress(ROUNDS_PER_SECOND, TIMEOUT);
        cluster.awaitInSync(TOPIC, 2, TIMEOUT);
        victim.start();
        cluster.awaitInSync(TOPIC, 3, TIMEOUT);
        Await.until("node " + victim.id() + " leads again", TIMEOUT, () -> leads(victim));
        producer.awaitProgress(ROUNDS_PER_SECOND, TIMEOUT);
    }

    private boolean leads(NodeProcess node) {
        return cluster.leaders(TOPIC).containsValue(node.id());
    }

    private void assertNoLoss(List<ProduceResults> results) {
        Verdict verdict = Verdict.of(results, TopicReader.readAll(cluster.client(Map.of()), TOPIC, PARTITIONS));
        System.out.println("LeaderKillIT: " + verdict);
        assertTrue(verdict.clean(), verdict::toString);
    }
}
