package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.SteadyProducer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes address each other by host names, as in compose files. Each name also resolves to addresses where nothing
 * listens, one of them IPv6. A node is killed and restarts while DNS lookups hang, and then take seconds. Closing the cluster
 * fails if a lookup has blocked an event loop.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class SlowDnsIT {
    private static final long SLOW_MS = 6_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Map<String, String> ADDRESSES = Map.of(
            "kafka_1", "127.0.0.99 ::1 127.0.0.11",
            "kafka_2", "127.0.0.99 ::1 127.0.0.12",
            "kafka_3", "127.0.0.99 ::1 127.0.0.13");

    @Test
    void slowLookupsDoNotStallOtherPartitions(@TempDir Path directory) throws Exception {
        var dns = new FileDns(directory);
        dns.set(0, ADDRESSES);
        int peers = Ports.free();
        int controllers = Ports.free();
        ClusterSpec spec = LongTimeouts.of(ClusterSpec.combined("names", 3))
                .with(
                        "listeners",
                        ("PLAINTEXT://127.0.0.1:{port},INTERNAL://127.0.0.1{node}:%d,"
                                        + "CONTROLLER://127.0.0.1{node}:%d")
                                .formatted(peers, controllers))
                .with("advertised.listeners", "PLAINTEXT://127.0.0.1:{port},INTERNAL://kafka_{node}:" + peers)
                .with("inter.broker.listener.name", "INTERNAL")
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT")
                .with(
                        "controller.quorum.voters",
                        "1@kafka_1:%1$d,2@kafka_2:%1$d,3@kafka_3:%1$d".formatted(controllers));
        try (var cluster = ProcessCluster.start(dns.installIn(spec))) {
            cluster.admin()
                    .createTopics(List.of(
                            new NewTopic("elsewhere", Map.of(0, List.of(1, 2))),
                            new NewTopic("here", Map.of(0, List.of(3, 1, 2)))))
                    .all()
                    .get();
            cluster.awaitInSync("here", 3, ProcessCluster.START_DEADLINE);
            NodeProcess node = cluster.node(3);
            try (var producer = new SteadyProducer(cluster.client(LongTimeouts.CLIENT), "elsewhere", 1, 50, 100)) {
                producer.awaitProgress(50, TIMEOUT);
                dns.set(Long.MAX_VALUE, ADDRESSES);
                long before = lookupsOfNode3(cluster);
                node.kill();
                Await.until("both other nodes look up node 3", TIMEOUT, () -> lookupsOfNode3(cluster) >= before + 2);
                producer.awaitProgress(100, TIMEOUT);

                dns.set(SLOW_MS, ADDRESSES);
                // Otherwise the node could count as in sync again before it has left the ISR.
                cluster.awaitInSync("here", 2, TIMEOUT);
                node.start();
                cluster.awaitInSync("here", 3, TIMEOUT);
                producer.awaitProgress(50, TIMEOUT);
                assertEquals(2, cluster.partitions("elsewhere").getFirst().isr().size());
            }
        }
    }

    private static long lookupsOfNode3(ProcessCluster cluster) throws IOException {
        return FileDns.lookups(cluster.node(1), "kafka_3") + FileDns.lookups(cluster.node(2), "kafka_3");
    }
}
