package io.odradek.controller.state.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.Uuids;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.HealthReport;
import io.odradek.wire.control.HealthVerdict;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 4 has two log directories, of which one is slow. */
final class DirectoryDemotionTest {
    private static final UUID HEALTHY = new UUID(4, 1);
    private static final UUID SLOW = new UUID(4, 2);

    private final ControllerHarness harness = ControllerHarness.ofThree(2);

    @BeforeEach
    void createTopics() {
        harness.join(4, List.of(HEALTHY, SLOW));
        harness.create("healthy", 4, 1, 2);
        harness.create("slow", 4, 1, 2);
        harness.create("needed", 4, 1);
        harness.assign(4, "healthy", HEALTHY);
        harness.assign(4, "slow", SLOW);
        harness.assign(4, "needed", SLOW);
    }

    private BrokerHealth health() {
        return harness.state.sessions().health();
    }

    private void demote(List<UUID> healthy) {
        for (int review = 0; review < 30; review++) {
            harness.nowMs += 250;
            for (int id = 1; id <= 4; id++) {
                harness.heartbeat(id);
                var report = HealthReport.newBuilder().setSlowFsyncMs(500);
                if (id == 4) {
                    report.setFsyncMs(900).addAllHealthyDirectories(Uuids.toProto(healthy));
                }
                health().receive(id, report.build());
            }
            harness.state.reviewHealth(harness.nowMs);
        }
        harness.run(ControllerState.moveOffDemotedBrokers());
    }

    private void assertLeaderOfHealthy(int leader) {
        assertEquals(leader, harness.partition("healthy").leader());
        assertEquals(leader == 4, harness.partition("healthy").isr().contains(4));
        assertEquals(List.of(1, 2), harness.partition("slow").isr());
        assertEquals(1, harness.partition("needed").leader());
    }

    @Test
    void aNewControllerSparesTheHealthyDirectoryBeforeItsBrokerReports() {
        demote(List.of(HEALTHY));
        HealthVerdict last = health().verdict();
        harness.takeover();
        List.of(1, 2).forEach(harness::heartbeat);
        var report = HealthReport.newBuilder().putAllDemoted(last.getDemotedMap());
        health().receive(1, report.setLastVerdict(last).build());
        assertEquals(last, health().verdict());
        harness.run(ControllerState.moveOffDemotedBrokers());
        assertLeaderOfHealthy(4);
    }

    @Test
    void aPreferredElectionReturnsToADirectoryThatIsHealthyAgain() {
        demote(List.of());
        assertLeaderOfHealthy(1);
        assertFalse(harness.state.preferredElectionDue(harness.nowMs));

        demote(List.of(HEALTHY));
        assertEquals(
                ErrorCode.NONE, harness.alterIsr("healthy", 1, 2, 4).error().code());
        assertTrue(harness.state.preferredElectionDue(harness.nowMs));
        harness.run(ControllerState.rebalanceLeaders(10));
        assertLeaderOfHealthy(4);
        assertFalse(harness.state.preferredElectionDue(harness.nowMs));
    }
}
