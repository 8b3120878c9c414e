package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** 20 clients register schemas on three nodes, while the leaders of {@code _schemas} are killed and paused. */
@ExtendWith(LogTails.class)
@SideBySide
final class SchemaFailoverIT {
    private static final TopicPartition SCHEMAS = new TopicPartition("_schemas", 0);
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final int CLIENTS = 20;

    @Test
    void noIdIsLostOrReused() throws InterruptedException {
        run("schema-failover", 1);
    }

    @Test
    @Soak // noIdIsLostOrReused has one kill and one pause, and SchemaStorageIT a restart.
    void manyFailoversLoseAndReuseNoId() throws InterruptedException {
        run("schema-failover-soak", 10);
    }

    private static void run(String name, int rounds) throws InterruptedException {
        try (SchemaCluster schemas =
                SchemaCluster.start(ClusterSpec.combined(name, 3).with("rest.proxy.listener", ""))) {
            ProcessCluster cluster = schemas.cluster();
            var clients = new RegisteringClients(
                    cluster.nodes().stream()
                            .map(node -> schemas.registry(node.id()))
                            .toList(),
                    CLIENTS);
            try {
                awaitProgress(clients);
                for (int round = 1; round <= rounds; round++) {
                    NodeProcess paused = leader(cluster);
                    pause(paused, clients);
                    // Until then, it may tell the admin client that it is still the leader.
                    schemas.awaitRegistry(paused.id());
                    NodeProcess killed = leader(cluster);
                    killed.kill();
                    awaitProgress(clients);
                    if (round < rounds) {
                        killed.start();
                        schemas.awaitRegistry(killed.id());
                    }
                }
            } finally {
                clients.stop();
            }
            assertEquals(List.of(), clients.anomalies());
            Map<String, Integer> ids = new TreeMap<>();
            RestClient registry = verifyRunning(schemas, clients, ids);
            if (rounds > 1) {
                cluster.killAll();
                cluster.nodes().forEach(NodeProcess::start);
                cluster.awaitWhole();
                verifyRunning(schemas, clients, ids);
            }
            int next = Await.value(
                    "a last registration", DEADLINE, () -> RegisteringClients.register(registry, "last", "Last"));
            assertFalse(ids.containsValue(next), "The id " + next + " was reused");
            System.out.printf("%s: %d versions, %d faults%n", name, ids.size(), 2 * rounds);
        }
    }

    private static NodeProcess leader(ProcessCluster cluster) {
        cluster.awaitInSync(SCHEMAS.topic(), 3, DEADLINE);
        return cluster.leader(SCHEMAS);
    }

    /** Returns one of the verified registries. */
    private static RestClient verifyRunning(
            SchemaCluster schemas, RegisteringClients clients, Map<String, Integer> seen) {
        List<NodeProcess> running =
                schemas.cluster().nodes().stream().filter(NodeProcess::alive).toList();
        for (NodeProcess node : running) {
            schemas.awaitRegistry(node.id());
            verify(clients, schemas.registry(node.id()), seen);
        }
        return schemas.registry(running.getFirst().id());
    }

    /** A node may have more versions than were seen before, because a change that timed out may still be stored. */
    private static void verify(RegisteringClients clients, RestClient node, Map<String, Integer> seen) {
        Map<String, Integer> ids = clients.verify(node);
        seen.forEach((version, id) -> assertEquals(id, ids.get(version), version));
        seen.putAll(ids);
    }

    /** Requests wait in the paused node's sockets, and it handles them while it still takes itself for the leader. */
    private static void pause(NodeProcess leader, RegisteringClients clients) {
        leader.pause();
        try {
            awaitProgress(clients);
        } finally {
            leader.resume();
        }
    }

    /** Waits for more registrations than can be in flight. */
    private static void awaitProgress(RegisteringClients clients) {
        int target = clients.acknowledged() + CLIENTS + 5;
        Await.until("the clients register schemas", DEADLINE, () -> clients.acknowledged() >= target);
    }
}
