package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a cluster of controller-only and broker-only nodes. */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class SeparateRolesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ProcessCluster cluster =
            ProcessCluster.start(LongTimeouts.of(ClusterSpec.separate("separate", 2, 3)));

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void writersDoNotNoticeThatTheActiveControllerDies() throws Exception {
        cluster.createTopic("before", 2, 2, Map.of());
        try (var producer = new SteadyProducer(cluster.client(LongTimeouts.CLIENT), "before", 2, 200, 100)) {
            producer.awaitProgress(100, TIMEOUT);
            NodeProcess controller = cluster.activeController();
            assertTrue(controller.id() > 100, "a broker leads the metadata quorum");
            // While a second controller is frozen, none can be elected.
            NodeProcess standby = cluster.node(controller.id() == 101 ? 102 : 101);
            standby.pause();
            try {
                controller.kill();
                producer.awaitProgress(400, TIMEOUT);
            } finally {
                standby.resume();
            }
            cluster.createTopic("after", 2, 2, Map.of());
            controller.start();
            Await.until(
                    "the restarted controller follows the log",
                    TIMEOUT,
                    () -> cluster.admin().describeMetadataQuorum().quorumInfo().get().voters().stream()
                            .allMatch(v -> v.lastCaughtUpTimestamp().orElse(-1) > 0));
            producer.awaitProgress(100, TIMEOUT);
            var results = producer.finish();
            var verdict = Verdict.of(results, TopicReader.readAll(cluster.client(Map.of()), "before", 2));
            assertTrue(verdict.clean(), verdict::toString);
        }
    }

    @Test
    void onlyBrokersHoldReplicasAndOnlyControllersVote() throws Exception {
        cluster.createTopic("held", 4, 2, Map.of());
        var hosts = cluster.partitions("held").stream()
                .flatMap(p -> p.replicas().stream())
                .collect(Collectors.groupingBy(Node::id, Collectors.counting()));
        assertEquals(Map.of(1, 4L, 2, 4L), hosts);
        var quorum = cluster.admin().describeMetadataQuorum().quorumInfo().get();
        assertEquals(3, quorum.voters().size());
        assertTrue(quorum.voters().stream().allMatch(v -> v.replicaId() > 100), quorum::toString);
    }
}
