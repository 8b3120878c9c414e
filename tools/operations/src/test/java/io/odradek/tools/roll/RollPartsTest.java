package io.odradek.tools.roll;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.testing.FreePort;
import io.odradek.tools.cli.CommandResult;
import io.odradek.tools.state.PartitionView;
import io.odradek.tools.state.QuorumView;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RollPartsTest {
    private static final TopicPartition P = new TopicPartition("t", 0);
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final long NOW = 100_000;

    private final Set<Integer> serving = new HashSet<>(ALL);
    private final Map<Integer, Long> voters = new HashMap<>(Map.of(1, NOW, 2, NOW, 3, NOW));

    private IsrRequirement required = IsrRequirement.ofReplicas(2);

    private static RollNode node(int id) {
        return new RollNode(id, "", 0, true, true);
    }

    /** Node 1 is the active controller; two replicas must be in sync. */
    private RollSnapshot with(List<Integer> replicas, List<Integer> isr) {
        return new RollSnapshot(
                Map.of(),
                serving,
                new QuorumView(1, voters),
                Map.of(P, new PartitionView(P, isr.getFirst(), replicas, isr)),
                Map.of("t", required),
                Map.of(1, "a", 2, "a", 3, "b", 4, "b"));
    }

    @Test
    void aVoterWaitsForARackThatSeemsCutOff() {
        required = IsrRequirement.ofReplicas(1);
        assertTrue(with(ALL, List.of(1, 2)).blocker(node(1)).orElseThrow().startsWith("rack b to be in sync"));
        assertEquals(Optional.empty(), with(ALL, List.of(1, 2)).blocker(node(3)));
    }

    @Test
    void downNodesComeFirstAndTheActiveControllerLast() {
        serving.remove(3);
        assertEquals(List.of(node(3), node(2), node(1)), with(ALL, ALL).order(List.of(node(1), node(2), node(3))));
    }

    @Test
    void aNodeWaitsWhileAPartitionNeedsIt() {
        assertTrue(with(ALL, ALL).blocker(node(2)).isEmpty());
        assertTrue(with(ALL, List.of(1, 2)).blocker(node(2)).orElseThrow().contains("t-0"));
        assertTrue(with(ALL, List.of(1, 2)).blocker(node(3)).isEmpty());
        serving.remove(3);
        assertTrue(with(ALL, ALL).blocker(node(2)).isPresent(), "a fenced broker does not count");
    }

    @Test
    void aNodeWaitsWhileItIsItsRacksOnlyInSyncReplica() {
        List<Integer> four = List.of(1, 2, 3, 4);
        assertTrue(with(four, ALL).blocker(node(3)).isEmpty());
        required = new IsrRequirement(2, 2);
        assertTrue(with(four, ALL).blocker(node(3)).orElseThrow().endsWith("min.insync.racks"));
        assertTrue(with(four, ALL).blocker(node(2)).isEmpty());
        assertTrue(with(ALL, ALL).downtime(node(3)).isPresent());
    }

    @Test
    void aNodeWaitsWhileTheQuorumNeedsIt() {
        voters.put(3, NOW - 5_000);
        assertTrue(with(ALL, ALL).blocker(node(2)).orElseThrow().contains("controllers [3]"));
        assertTrue(with(ALL, ALL).blocker(node(3)).isEmpty());
        voters.putAll(Map.of(4, NOW, 5, NOW));
        assertTrue(with(ALL, ALL).blocker(node(2)).isEmpty());
    }

    @Test
    void downNodeMayBeStartedWhileTheQuorumIsDegraded() {
        voters.putAll(Map.of(2, -1L, 3, -1L, 4, NOW, 5, NOW));
        serving.removeAll(Set.of(2, 3));
        assertTrue(with(ALL, List.of(1)).blocker(node(2)).isEmpty());
    }

    @Test
    void partitionWithoutRedundancyMeansDowntimeAndMustBeFullyInSync() {
        var two = List.of(1, 2);
        assertTrue(with(two, two).downtime(node(2)).isPresent());
        assertTrue(with(two, two).downtime(node(3)).isEmpty());
        assertTrue(with(two, two).blocker(node(2)).isEmpty());
        assertTrue(with(two, List.of(2)).blocker(node(2)).isPresent());
        voters.remove(3);
        assertTrue(with(ALL, ALL).downtime(node(2)).orElseThrow().contains("quorum of 2"));
    }

    @Test
    void nodeHasRecoveredWhenItsNewIncarnationIsInTheQuorumAndInSync() {
        assertEquals(
                Optional.of("it to catch up with the quorum"), with(ALL, ALL).pendingRecovery(node(2), NOW));
        assertEquals(
                Optional.of("it to be in sync in t-0"), with(ALL, List.of(1, 3)).pendingRecovery(node(2), NOW - 1));
        assertEquals(Optional.empty(), with(ALL, ALL).pendingRecovery(node(2), NOW - 1));
        assertEquals(List.of(P), with(ALL, List.of(2, 1)).preferredButNotLed(node(1)));
    }

    @Test
    void aClosedConnectionIsNoRestartButAClosedPortIs() throws Exception {
        var server = new ServerSocket(FreePort.next(), 5, InetAddress.getLoopbackAddress());
        server.setSoTimeout(60_000);
        try (var watch = new PortMonitor(server.getInetAddress().getHostAddress(), server.getLocalPort())) {
            server.accept().close();
            try (var _ = server.accept();
                    server) {
                assertFalse(watch.sawClosed());
            }
            new ConditionWaiter(Duration.ofSeconds(60), _ -> {})
                    .until(Duration.ZERO, () -> Optional.of("the watch").filter(_ -> !watch.sawClosed()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--nodes 1,Specify how to restart a node",
        "--dry-run --nodes one,takes ids",
        "--dry-run --timeout-seconds 0,1 or more"
    })
    void invalidArgumentsAreRejectedWithTheReason(String args, String cause) {
        CommandResult result = CommandResult.run(new RollingRestartCommand(), args.split(" "));
        assertEquals(1, result.status());
        assertTrue(result.firstErrorLine().contains(cause), result.err());
    }
}
