package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@VirtualTime
final class DurableDeletionTest {
    @Test
    void aConfirmedDeletionSurvivesTheRestartOfAFollower() {
        var script = new TieredScript(Map.of(), 5, 1);
        ScriptedPartition events = script.createTopic(
                        "t", List.of(List.of(4, 5)), Map.of("remote.storage.enable", "false"))
                .getFirst();
        events.fill(5);
        script.host(5).delayIo(200_000_000);
        assertEquals(3, events.deleteRecords(3).lowWatermark());
        script.host(4).cutPower();
        script.host(5).cutPower();
        script.host(5).delayIo(0);
        script.host(5).start();
        script.await("the follower's log is open", () -> events.findReplica(5).isPresent());
        assertEquals(3, events.localStart(5));
    }

    @Test
    void aDeletionIsNotConfirmedWhileAnEligibleReplicaLacksIt() {
        var script = new TieredScript(Map.of(), 5, 1);
        ScriptedPartition events = script.createTopic(
                        "t",
                        List.of(List.of(4, 5)),
                        Map.of("remote.storage.enable", "false", "min.insync.replicas", "2"))
                .getFirst();
        events.fill(5);
        script.kill(5);
        script.await(
                "the follower is eligible",
                () -> events.state().eligibleLeaderReplicas().contains(5));
        script.run(1_000);
        assertEquals(ErrorCode.REQUEST_TIMED_OUT.code(), events.deleteRecords(3).errorCode());
        assertEquals(3, events.localStart(4));

        script.start(5);
        assertEquals(3, events.deleteRecords(3).lowWatermark());
        assertEquals(3, events.localStart(5));
    }
}
