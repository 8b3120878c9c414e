package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.Gap;
import io.odradek.tools.explain.facts.Quorum;
import io.odradek.tools.explain.facts.Reach;
import io.odradek.tools.explain.facts.Settings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class StopRulesTest {
    private final Sketch sketch = new Sketch();

    private String stop(Integer... nodes) {
        return Sketch.alarms(sketch.answers().stop(Set.of(nodes)));
    }

    @Test
    void oneOfThreeMayStopAndTwoMayNot() {
        sketch.partition("t", 2, List.of(1, 2, 3), 1, 2, 3);
        assertEquals("", stop(1));
        assertEquals("would-lose-quorum! would-block-writes!", stop(1, 2));
    }

    @Test
    void theReplicaThatIsOutOfSyncMayStopAndTheLastInSyncMayNot() {
        sketch.partition("t", 2, List.of(1, 2), 1);
        assertEquals("", stop(2));
        assertEquals("would-lose-leader!", stop(1));
    }

    @Test
    void whatNeverHadRedundancyIsAWarning() {
        sketch.partition("single", 2, List.of(1), 1);
        sketch.partition("strict", 2, List.of(1, 2), 1, 2);
        sketch.quorum = Sketch.voters(0);
        assertEquals("no-redundancy no-redundancy no-redundancy", stop(1));
    }

    @Test
    void aPartitionThatNeedsAllAndLacksOneMustNotLoseAnother() {
        sketch.partition("strict", 3, List.of(1, 2, 3), 1, 2);
        assertEquals("would-block-writes!", stop(1));
    }

    @Test
    void aVoterThatIsBehindIsNotCountedOn() {
        sketch.quorum = Sketch.voters(0, 0, 5_000);
        assertEquals("would-lose-quorum!", stop(2));
        assertEquals("", stop(3));
    }

    @Test
    void whatIsNotKnownIsNotSafe() {
        assertEquals("unknown-node!", stop(7));
        sketch.broker(3, false, Reach.CONNECTS, Map.of());
        assertEquals("safety-unknown!", stop(1));
        assertEquals("", stop(3));
        sketch.gaps.add(new Gap("topics", "no ACL", true));
        assertEquals("safety-unknown! not-authorized", stop(3));
        sketch.gaps.clear();
        sketch.quorum = new Quorum.Silent();
        assertEquals("safety-unknown! quorum-lost!", stop(3));
    }

    @Test
    void aFencedBrokerThatIsStillInTheIsrIsNotCountedOn() {
        sketch.partition("t", 2, List.of(1, 2, 3), 1, 2, 3);
        sketch.broker(3, true, Reach.REFUSED, Map.of());
        assertEquals("would-block-writes!", stop(1));
    }

    @Test
    void aLongElectionTimeoutHidesNoSilentVoter() {
        sketch.broker(1, false, Reach.ANSWERS, Map.of("controller.quorum.election.timeout.ms", "10000"));
        sketch.quorum = Sketch.voters(0, 0, 2_200);
        assertEquals("would-lose-quorum!", stop(2));
    }

    @Test
    void allReplicasMayNotStopThoughWritesNeedEach() {
        sketch.quorum = Sketch.voters(0);
        sketch.partition("strict", 2, List.of(2, 3), 2, 3);
        assertEquals("would-lose-leader!", stop(2, 3));
    }

    @Test
    void anUncleanElectionIsForetold() {
        sketch.partition("t", 1, List.of(1, 2), 1);
        sketch.topics.put("t", new Settings(Map.of("unclean.leader.election.enable", "true"), Set.of()));
        assertTrue(sketch.answers().stop(Set.of(1)).getFirst().text().contains("LACKS records"));
    }
}
