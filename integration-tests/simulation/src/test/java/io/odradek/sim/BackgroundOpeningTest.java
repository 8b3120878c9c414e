package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.app.NodeHealth;
import io.odradek.broker.health.HealthCheck;
import io.odradek.broker.replica.store.StartupRecovery;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.testing.VirtualTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Elections, ISRs and health checks while a broker that has registered is still opening its logs. */
@VirtualTime
final class BackgroundOpeningTest {
    private static final long MS = 1_000_000;
    private static final Map<String, String> UNTIERED = Map.of("remote.storage.enable", "false");

    private final TieredScript script = new TieredScript(Map.of("log.retention.check.interval.ms", "3600000"), 5, 1);

    @Test
    void anElectionWaitsForALogThatTakesLongToOpen() {
        ScriptedPartition events =
                script.createTopic("events", List.of(List.of(4, 5)), UNTIERED).getFirst();
        events.fill(3);
        script.host(4).kill();
        script.kill(5);
        script.await("there is no leader", () -> events.state().isr().isEmpty());

        script.host(5).delayIo(20_000 * MS);
        script.host(5).start();
        script.run(100);
        script.host(5).delayIo(0);
        script.start(4);
        script.run(15_000);
        assertEquals(1, script.broker(5).replicas().startup().remaining());
        assertEquals(PartitionImage.NO_LEADER, events.state().leader());
        assertEquals(ScriptedPartition.valuesAt(0, 3), events.values(false));
    }

    /** It has more logs than the scan of a log directory inspects in one task. */
    @Test
    void aRestartedBrokerIsNeitherReadyNorInAnIsrBeforeItsLogIsOpen() {
        script.createTopic("events", Collections.nCopies(260, List.of(5, 4)), UNTIERED);
        script.cluster.awaitInSync();
        script.host(5).stop();
        script.await("the broker has stopped", () -> !script.host(5).isUp());

        script.host(5).delayIo(50 * MS);
        script.start(5);
        StartupRecovery startup = script.broker(5).replicas().startup();
        var health = new NodeHealth(5, script.broker(5), null, () -> ClusterImage.EMPTY);
        assertFalse(startup.allOpened().isDone());
        while (!startup.allOpened().isDone()) {
            assertFalse(health.failures(HealthCheck.READY).isEmpty());
            assertFalse(health.failures(HealthCheck.CAUGHT_UP).isEmpty());
            Set<Integer> open = script.broker(5).replicas().replicas(0).all().stream()
                    .map(replica -> replica.key().partition())
                    .collect(Collectors.toSet());
            for (PartitionImage partition :
                    script.image().topic("events").orElseThrow().partitions()) {
                assertTrue(
                        open.contains(partition.partition()) || partition.isr().equals(List.of(4)),
                        partition::toString);
            }
            script.run(50);
        }
        assertEquals(List.of(), health.failures(HealthCheck.READY));
        script.host(5).delayIo(0);
        script.await(
                "it has caught up", () -> health.failures(HealthCheck.CAUGHT_UP).isEmpty());
        assertTrue(script.image().topic("events").orElseThrow().partitions().stream()
                .allMatch(partition -> partition.isr().contains(5)));
    }
}
