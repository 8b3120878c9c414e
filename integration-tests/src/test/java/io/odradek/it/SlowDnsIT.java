package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.names.FileDnsResolverProvider;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import java.io.File;
import java.io.IOException;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Nodes address each other by host names, as in compose files. Each name also resolves to addresses where nothing
 * listens, one of them IPv6. A node is killed and restarts while every DNS lookup takes seconds.
 */
@ExtendWith(LogTails.class)
final class SlowDnsIT {
    private static final Path HOME = Path.of("target/clusters").toAbsolutePath();
    private static final Path LIST = HOME.resolve("names-list");
    private static final long SLOW_MS = 6_000;

    /** Well below the lookup delay, and more than a busy machine needs. */
    private static final long GAP_LIMIT_MS = 4_000;

    @Test
    void slowLookupsDoNotStallOtherPartitions() throws Exception {
        setLookupDelay(0);
        int peers = Ports.free();
        int controllers = Ports.free();
        ClusterSpec spec = ClusterSpec.combined("names", 3)
                .with(
                        "listeners",
                        ("PLAINTEXT://127.0.0.1:{port},INTERNAL://127.0.0.1{node}:%d,"
                                        + "CONTROLLER://127.0.0.1{node}:%d")
                                .formatted(peers, controllers))
                .with("advertised.listeners", "PLAINTEXT://127.0.0.1:{port},INTERNAL://kafka_{node}:" + peers)
                .with("inter.broker.listener.name", "INTERNAL")
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT")
                .with("controller.quorum.voters", "1@kafka_1:%1$d,2@kafka_2:%1$d,3@kafka_3:%1$d".formatted(controllers))
                .withEnvironment("KAFKA_OPTS", "-Dit.names=" + LIST)
                .withEnvironment("CLASSPATH", resolver());
        try (var cluster = ProcessCluster.start(spec)) {
            cluster.admin()
                    .createTopics(List.of(
                            new NewTopic("elsewhere", Map.of(0, List.of(1, 2))),
                            new NewTopic("here", Map.of(0, List.of(3, 1, 2)))))
                    .all()
                    .get();
            cluster.awaitInSync("here", 3, ProcessCluster.START_DEADLINE);
            NodeProcess node = cluster.node(3);
            try (var producer = new SteadyProducer(cluster.client(Map.of()), "elsewhere", 1, 50, 100)) {
                Await.until("records", ProcessCluster.START_DEADLINE, () -> producer.acknowledged() > 50);
                setLookupDelay(SLOW_MS);
                long killed = System.nanoTime();
                node.kill();
                // Otherwise the node could count as in sync again before it has left the ISR.
                cluster.awaitInSync("here", 2, ProcessCluster.START_DEADLINE);
                node.start();
                cluster.awaitInSync("here", 3, Duration.ofSeconds(90));
                long inSync = System.nanoTime();
                ProduceResults result = producer.finish().getFirst();
                long gap = TimeUnit.NANOSECONDS.toMillis(result.longestGapNanos(killed, inSync));
                System.out.printf(
                        "every DNS lookup took %d ms: in sync again after %d ms, longest stall of a"
                                + " producer on other brokers %d ms%n",
                        SLOW_MS, TimeUnit.NANOSECONDS.toMillis(inSync - killed), gap);
                assertTrue(gap < GAP_LIMIT_MS, "waited " + gap + " ms");
                assertEquals(2, cluster.partitions("elsewhere").getFirst().isr().size());
            }
        }
    }

    private static void setLookupDelay(long ms) throws IOException {
        var lines = new TreeMap<String, String>(Map.of("localhost", "0 localhost 127.0.0.1"));
        for (int node = 1; node <= 3; node++) {
            String name = "kafka_" + node;
            lines.put(name, "%d %s 127.0.0.99 ::1 127.0.0.1%d".formatted(ms, name, node));
        }
        Files.createDirectories(HOME);
        Path next = LIST.resolveSibling("names-next");
        Files.write(next, lines.values());
        Files.move(next, LIST, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Returns a class path that replaces a node's DNS resolver with the list file. This process keeps its own resolver.
     */
    private static String resolver() throws IOException {
        Path directory = HOME.resolve("names-resolver");
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(
                services.resolve(InetAddressResolverProvider.class.getName()), FileDnsResolverProvider.class.getName());
        String classes = FileDnsResolverProvider.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        return classes + File.pathSeparator + directory;
    }
}
