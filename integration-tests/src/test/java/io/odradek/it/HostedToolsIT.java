package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests the tools that a node runs in its own process when configured to: the continuous balancer and the web console.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class HostedToolsIT {
    @Test
    void brokersBalanceContinuouslyAndOpenNoUnauthenticatedPublicConsole() throws Exception {
        int console = Ports.free();
        var spec = ClusterSpec.combined("hosted", 2)
                .with("balance.continuous", "true")
                .with("balance.interval.ms", "1000")
                .with("console.listener", "0.0.0.0:" + console);
        try (var cluster = ProcessCluster.start(spec)) {
            Map<Integer, List<Integer>> allOnOne =
                    IntStream.range(0, 12).boxed().collect(Collectors.toMap(partition -> partition, _ -> List.of(1)));
            cluster.admin()
                    .createTopics(List.of(new NewTopic("wool", allOnOne)))
                    .all()
                    .get();
            Await.until(
                    "broker 2 leads its share of the partitions",
                    Duration.ofMinutes(2),
                    () -> Collections.frequency(cluster.leaders("wool").values(), 2) >= 5);

            assertThrows(ConnectException.class, () -> new Socket(InetAddress.getLoopbackAddress(), console).close());
            cluster.node(1).awaitLog("it would be open to unauthenticated users");
        }
    }
}
