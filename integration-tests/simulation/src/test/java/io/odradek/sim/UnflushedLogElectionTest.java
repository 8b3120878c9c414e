package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.PartitionImage;
import io.odradek.testing.VirtualTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@VirtualTime
final class UnflushedLogElectionTest {
    /** Until then, a power cut would leave the ISR with a member that lacks a committed record. */
    @Test
    void aReplicaOutsideTheIsrIsElectedIntoItOnlyAfterItsFlush() {
        var script = new TieredScript(Map.of("replica.lag.time.max.ms", "500"), 5, 1);
        var configs = Map.of("remote.storage.enable", "false", "min.insync.replicas", "1");
        ScriptedPartition events =
                script.createTopic("t", List.of(List.of(4, 5)), configs).getFirst();
        events.fill(5);
        script.host(5).delayIo(4_000_000_000L);
        events.fill(1);
        script.host(5).delayIo(0);
        assertEquals(List.of(4), events.state().isr());

        script.kill(4);
        script.host(4).start();
        script.await("it has a leader", () -> events.state().leader() != PartitionImage.NO_LEADER);

        assertEquals(List.of(4, 5), events.state().isr());
        assertEquals(6, events.replica(5).log().flushedOffset());
    }
}
