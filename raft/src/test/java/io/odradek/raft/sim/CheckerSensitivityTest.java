package io.odradek.raft.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.odradek.raft.core.Flaw;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Injects a bug for each checker to find: a checker that has never found one is not known to work. */
final class CheckerSensitivityTest {

    private static final int SEEDS = 150;

    /** Enables only the checker of {@code property}, which must fail for some seed. */
    private static void assertFound(String property, SimNode.Bugs bugs, UnaryOperator<RaftSwarmOptions> tuning) {
        Set<String> violated = new TreeSet<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            RaftSwarmOptions swarm = tuning.apply(RaftSwarmOptions.draw(new SplittableRandom(seed)));
            try {
                new RaftSimulation(seed, swarm, bugs, Set.of(property), false).run();
            } catch (SimulationFailure failure) {
                String message = String.valueOf(failure.getMessage());
                assertTrue(message.contains("-Dodradek.seed=" + seed), message);
                violated.add(failure.property());
                if (failure.property().equals(property)) {
                    return;
                }
            }
        }
        fail(property + " did not notice; these did: " + violated);
    }

    @Test
    void acknowledgingBeforeFsyncIsFoundAsALostCommit() {
        assertFound("LeaderCompleteness", PlantedBugs.acknowledgesBeforeFsync(), RaftSwarmOptions::withManyCrashes);
    }

    @Test
    void acknowledgingBeforeFsyncIsFoundAsDivergingStateMachines() {
        assertFound("StateMachineSafety", PlantedBugs.acknowledgesBeforeFsync(), RaftSwarmOptions::withManyCrashes);
    }

    @Test
    void grantingEveryVoteIsFoundAsTwoLeadersInATerm() {
        assertFound("OneLeaderPerTerm", PlantedBugs.grantsEveryVote(), RaftSwarmOptions::withManyCrashes);
    }

    @Test
    void tamperingWithEntriesIsFoundAsLogsThatDoNotMatch() {
        assertFound("LogMatching", PlantedBugs.tampersWithEntries(), RaftSwarmOptions::withManyCrashes);
    }

    @Test
    void acknowledgingFutureRoundsIsFoundAsStaleReads() {
        assertFound("ReadsAreLinearizable", PlantedBugs.acknowledgesFutureRounds(), RaftSwarmOptions::withOnlyPauses);
    }

    @Test
    void changingTwoVotersAtOnceIsFound() {
        assertFound(
                "VotersChangeOneByOne", PlantedBugs.flaw(Flaw.CHANGES_TWO_AT_ONCE), RaftSwarmOptions::withManyChanges);
    }

    @Test
    void keepingATruncatedVoterSetIsFound() {
        assertFound("VotersAgree", PlantedBugs.flaw(Flaw.KEEPS_TRUNCATED_VOTERS), RaftSwarmOptions::withManyChanges);
    }

    @Test
    void aRemovedLeaderCountingItselfIsFound() {
        assertFound(
                "CommitsByMajority",
                PlantedBugs.flaw(Flaw.REMOVED_LEADER_COUNTS_ITSELF),
                RaftSwarmOptions::withManyChanges);
    }
}
