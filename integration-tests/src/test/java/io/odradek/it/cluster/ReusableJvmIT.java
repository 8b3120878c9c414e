package io.odradek.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.SideBySide;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

@SideBySide
final class ReusableJvmIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Only the clusters of one test have its environment, and so its JVMs. */
    private static ClusterSpec spec(String name, String test) {
        return ClusterSpec.combined(name, 1).withEnvironment("TEST", test);
    }

    /** A node that does not serve yet is ended by a signal. */
    private static long awaitServing(ProcessCluster cluster, String topic) throws Exception {
        cluster.awaitWhole();
        cluster.createTopic(topic, 1, 1, Map.of());
        cluster.node(1).awaitLog("Created topic " + topic);
        Await.until("the end of the start", TIMEOUT, () -> !cluster.node(1).isStartingInReusableJvm());
        return cluster.node(1).pid();
    }

    @Test
    void theNextClusterHasTheSameJvmButItsOwnDataAndLog() throws Exception {
        long pid;
        try (var first = ProcessCluster.start(spec("reuse-first", "next"))) {
            pid = awaitServing(first, "earlier");
        }
        try (var second = ProcessCluster.start(spec("reuse-second", "next"))) {
            assertEquals(pid, awaitServing(second, "later"));
            assertEquals(Set.of("later"), second.admin().listTopics().names().get());
            assertFalse(Files.readString(second.node(1).logFile()).contains("earlier"));
        }
    }

    @Test
    void aCleanStopKeepsTheJvmAndAKillDoesNot() throws Exception {
        try (var cluster = ProcessCluster.start(spec("reuse-restart", "restart"))) {
            NodeProcess node = cluster.node(1);
            long pid = awaitServing(cluster, "first");
            node.stop(TIMEOUT);
            assertFalse(node.alive());
            assertTrue(Files.readString(node.logFile()).contains("Began the controlled shutdown"), node::logTail);

            node.start();
            assertEquals(pid, awaitServing(cluster, "second"));
            node.kill();
            assertTrue(ProcessHandle.of(pid).isEmpty());

            node.start();
            assertNotEquals(pid, awaitServing(cluster, "third"));
        }
    }

    @Test
    void withoutReuseTheJvmEndsWithItsNode() throws Exception {
        try (var cluster = ProcessCluster.start(spec("reuse-never", "never").withoutJvmReuse())) {
            long pid = awaitServing(cluster, "first");
            cluster.node(1).stop(TIMEOUT);
            assertTrue(ProcessHandle.of(pid).isEmpty());
        }
    }
}
