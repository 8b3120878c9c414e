package io.odradek.controller.state;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.ReplicaReport;
import io.odradek.log.partition.LogCondition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Elections while a registered broker is still recovering its logs, one after another. */
final class RecoveringBrokerElectionTest {
    private final ControllerHarness harness = ControllerHarness.ofThree(2);

    @BeforeEach
    void crashAndRestart() {
        harness.create("t", 1, 2);
        harness.create("other", 2);
        for (int id = 1; id <= 2; id++) {
            harness.die(id);
        }
        for (int id = 1; id <= 2; id++) {
            harness.registerFenced(id, harness.broker(id).logDirs(), Map.of());
            send(id, List.of());
        }
        report(1, "t", 10);
    }

    private void send(int broker, List<ReplicaReport> reports) {
        harness.run(ControllerState.heartbeat(new BrokerHeartbeat(
                broker,
                harness.stream(broker),
                harness.broker(broker).epoch(),
                harness.offset,
                false,
                false,
                List.of(),
                0,
                Set.of(),
                reports)));
        harness.run(ControllerState.recoverReplicas());
    }

    private void report(int broker, String topic, long end) {
        int epoch = harness.partition(topic).leaderEpoch();
        send(
                broker,
                List.of(new ReplicaReport(
                        harness.topic(topic).id(),
                        0,
                        epoch,
                        LogCondition.UNVERIFIED,
                        end,
                        0,
                        0,
                        Map.of(0, end),
                        false)));
    }

    private void reportOtherPartitionsFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            harness.nowMs += 1_000;
            report(2, "other", 1);
        }
    }

    @Test
    void theElectionWaitsForABrokerThatIsStillReporting() {
        reportOtherPartitionsFor(20);
        assertEquals(NO_LEADER, harness.partition("t").leader());
        report(2, "t", 11);
        assertEquals(2, harness.partition("t").leader());
    }

    @Test
    void itDoesNotWaitForOneThatHasStoppedReporting() {
        reportOtherPartitionsFor(2);
        harness.nowMs += LogComparison.WAIT_MS;
        send(2, List.of());
        assertEquals(1, harness.partition("t").leader());
    }

    @Test
    void itWaitsAtMostAMinute() {
        reportOtherPartitionsFor(59);
        assertEquals(NO_LEADER, harness.partition("t").leader());
        reportOtherPartitionsFor(1);
        assertEquals(1, harness.partition("t").leader());
    }
}
