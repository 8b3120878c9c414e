package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A killed process loses its partitions before an election timeout (1 s) or a suspect timeout (1.5 s) could pass. */
@VirtualTime
final class FailoverTimeTest {
    private static final int BROKERS = 4;

    private final ScriptedCluster cluster = new ScriptedCluster(1, Map.of(), BugHooks.NONE, BROKERS, 1);
    private final SimHost plainBroker = cluster.hosts.getLast();

    @BeforeEach
    void createTopic() {
        cluster.createTopic("t", BROKERS, 3, Map.of());
    }

    @Test
    void theEndOfASessionStreamFencesAtOnce() {
        assertReplacedWithin(100, plainBroker);
    }

    @Test
    void aBrokerThatDiesWithTheActiveControllerIsFencedByTheNextAtOnce() {
        assertReplacedWithin(250, activeController());
    }

    @Test
    void aBrokerThatDiesDuringATakeoverIsFencedOnceItsHostRefusesAConnection() {
        assertReplacedWithin(750, activeController(), plainBroker);
    }

    private void assertReplacedWithin(long ms, SimHost... victims) {
        List<Integer> ids = List.of(victims).stream().map(SimHost::id).toList();
        assertEquals(victims.length, partitionsLedBy(ids));
        List.of(victims).forEach(SimHost::kill);
        cluster.await("other brokers lead", ms, () -> partitionsLedBy(ids) == 0);
    }

    /** -1 while no running controller has applied the topic. */
    private long partitionsLedBy(List<Integer> brokers) {
        return ReplicaInspector.committed(cluster.hosts)
                .flatMap(image -> image.topic("t"))
                .map(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() < 0 || brokers.contains(partition.leader()))
                        .count())
                .orElse(-1L);
    }

    private SimHost activeController() {
        return cluster.hosts.stream()
                .filter(ClientPauseTest::isActiveController)
                .findFirst()
                .orElseThrow();
    }
}
