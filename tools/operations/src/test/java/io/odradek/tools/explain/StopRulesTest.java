package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.MissingFact;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.state.ConfigView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class StopRulesTest {
    private final FactsFixture fixture = new FactsFixture();

    private String stop(Integer... nodes) {
        return FactsFixture.alarms(fixture.rules().stop(Set.of(nodes)));
    }

    @Test
    void noVoterOfAnotherRackMayStopWhileARackSeemsCutOff() {
        fixture.brokers.remove(3);
        Map.of(1, "a", 2, "b", 4, "a", 5, "b")
                .forEach((id, rack) -> fixture.broker(id, false, Reachability.ANSWERS, Map.of("broker.rack", rack)));
        fixture.partition("t", 1, List.of(1, 2, 4, 5), 1, 4);
        assertEquals(
                List.of("would-lose-quorum!", "would-lose-quorum!", "", ""),
                List.of(stop(3), stop(1), stop(2), stop(4)));
        fixture.partition("u", 1, List.of(1, 2, 4, 5), 1, 2, 4, 5);
        assertEquals("", stop(3));
    }

    @Test
    void oneOfThreeMayStopAndTwoMayNot() {
        fixture.partition("t", 2, List.of(1, 2, 3), 1, 2, 3);
        assertEquals("", stop(1));
        assertEquals("would-lose-quorum! would-block-writes!", stop(1, 2));
    }

    @Test
    void theReplicaThatIsOutOfSyncMayStopAndTheLastInSyncMayNot() {
        fixture.partition("t", 2, List.of(1, 2), 1);
        assertEquals("", stop(2));
        assertEquals("would-lose-leader!", stop(1));
    }

    @Test
    void whatNeverHadRedundancyIsAWarning() {
        fixture.partition("single", 2, List.of(1), 1);
        fixture.partition("strict", 2, List.of(1, 2), 1, 2);
        fixture.quorum = FactsFixture.voters(0);
        assertEquals("no-redundancy no-redundancy no-redundancy", stop(1));
    }

    @Test
    void aPartitionThatNeedsAllAndLacksOneMustNotLoseAnother() {
        fixture.partition("strict", 3, List.of(1, 2, 3), 1, 2);
        assertEquals("would-block-writes!", stop(1));
    }

    @Test
    void laggingVoterDoesNotCountTowardsTheMajority() {
        fixture.quorum = FactsFixture.voters(0, 0, 5_000);
        assertEquals("would-lose-quorum!", stop(2));
        assertEquals("", stop(3));
    }

    @Test
    void unknownStateIsNotSafe() {
        assertEquals("unknown-node!", stop(7));
        fixture.broker(3, false, Reachability.CONNECTS, Map.of());
        assertEquals("safety-unknown!", stop(1));
        assertEquals("", stop(3));
        fixture.gaps.add(new MissingFact("topics", "no ACL", true));
        assertEquals("safety-unknown! not-authorized", stop(3));
        fixture.gaps.clear();
        fixture.quorum = new QuorumFacts.Unresponsive();
        assertEquals("safety-unknown! quorum-lost!", stop(3));
    }

    @Test
    void fencedBrokerStillInTheIsrDoesNotCount() {
        fixture.partition("t", 2, List.of(1, 2, 3), 1, 2, 3);
        fixture.broker(3, true, Reachability.REFUSED, Map.of());
        assertEquals("would-block-writes!", stop(1));
    }

    @Test
    void longElectionTimeoutDoesNotHideALaggingVoter() {
        fixture.broker(1, false, Reachability.ANSWERS, Map.of("controller.quorum.election.timeout.ms", "10000"));
        fixture.quorum = FactsFixture.voters(0, 0, 2_200);
        assertEquals("would-lose-quorum!", stop(2));
    }

    @Test
    void allReplicasMayNotStopThoughWritesNeedEach() {
        fixture.quorum = FactsFixture.voters(0);
        fixture.partition("strict", 2, List.of(2, 3), 2, 3);
        assertEquals("would-lose-leader!", stop(2, 3));
    }

    @Test
    void uncleanElectionIsPredicted() {
        fixture.partition("t", 1, List.of(1, 2), 1);
        fixture.topics.put("t", new ConfigView(Map.of("unclean.leader.election.enable", "true"), Set.of()));
        assertTrue(fixture.rules().stop(Set.of(1)).getFirst().text().contains("LACKS records"));
    }
}
