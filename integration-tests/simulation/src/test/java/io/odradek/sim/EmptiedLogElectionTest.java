package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.segment.SegmentFiles;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Elections between a deposed leader with a diverged tail and an eligible replica whose records have all expired. */
@VirtualTime
final class EmptiedLogElectionTest {
    private static final int DEPOSED = 4;
    private static final int ELIGIBLE = 5;

    private final TieredScript script = new TieredScript(Map.of("auto.leader.rebalance.enable", "false"), 5, 1);
    private final ScriptedPartition events = script.createTopic(
                    "events",
                    List.of(List.of(DEPOSED, ELIGIBLE)),
                    Map.of("remote.storage.enable", "false", "min.insync.replicas", "1"))
            .getFirst();
    private long end;

    @BeforeEach
    void divergeAndExpire() {
        events.fill(3);
        script.host(DEPOSED).blockKafkaPort(script.host(ELIGIBLE));
        for (int i = 0; i < 10; i++) {
            events.produceUncommitted("diverged");
        }
        long divergedEnd = events.replica(DEPOSED).log().logEndOffset();
        script.kill(DEPOSED);
        assertEquals(ELIGIBLE, events.leader());
        script.cluster.world.streams().heal();

        events.fill(1);
        end = events.offset(ScriptedPartition.LATEST);
        assertTrue(end < divergedEnd);
        events.configure(Map.of("retention.ms", "1"));
        events.awaitLocalStart(end);
        events.configure(Map.of("retention.ms", "-1"));
        script.run(1_000);
    }

    @Test
    void theEligibleReplicaLeadsAfterACrash() {
        script.kill(ELIGIBLE);
        restartAndAssertThatTheTailIsGone();
        assertEquals(0, events.state().uncleanLeaderEpoch());
    }

    @Test
    void theEligibleReplicaLeadsAfterLosingItsEmptySegment() throws IOException {
        Path segment = SegmentFiles.of(events.replica(ELIGIBLE).log().directory(), end, SegmentFiles.LOG);
        script.host(ELIGIBLE).stop();
        script.await("the broker has stopped", () -> !script.host(ELIGIBLE).isUp());
        script.host(ELIGIBLE).disk().delete(segment);
        restartAndAssertThatTheTailIsGone();
        assertTrue(events.state().uncleanLeaderEpoch() > 0);
    }

    private void restartAndAssertThatTheTailIsGone() {
        script.start(DEPOSED);
        script.start(ELIGIBLE);
        assertEquals(ELIGIBLE, events.leader());
        script.cluster.awaitInSync();
        events.fill(1);
        events.moveLeaderTo(DEPOSED);
        assertEquals(ScriptedPartition.valuesAt(end, end + 1), events.values(false));
    }
}
