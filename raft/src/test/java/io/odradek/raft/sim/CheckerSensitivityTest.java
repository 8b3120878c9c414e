package io.odradek.raft.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.VirtualTime;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Injects a bug for each checker to find: a checker that has never found one is not known to work. */
@VirtualTime
final class CheckerSensitivityTest {

    private static final int SEEDS_MAX = 150;

    /** Enables only the checker of {@code property}, which must fail with the bugs and pass without them. */
    private static void assertFound(
            String property, long pinned, SimNode.Bugs bugs, UnaryOperator<RaftSwarmOptions> tuning) {
        long found =
                new PinnedSeed(pinned, property).find("the bug", SEEDS_MAX, seed -> run(property, seed, bugs, tuning));
        assertDoesNotThrow(() -> run(property, found, SimNode.Bugs.NONE, tuning));
    }

    private static void run(String property, long seed, SimNode.Bugs bugs, UnaryOperator<RaftSwarmOptions> tuning) {
        RaftSwarmOptions swarm = tuning.apply(RaftSwarmOptions.draw(new SplittableRandom(seed)));
        try {
            new RaftSimulation(seed, swarm, bugs, Set.of(property), false).run();
        } catch (SimulationFailure failure) {
            assertTrue(failure.toString().contains("-Dodradek.seed=" + seed), "the failure has no replay command");
            throw failure;
        }
    }

    @Test
    void acknowledgingBeforeFsyncIsFoundAsALostCommit() {
        assertFound("LeaderCompleteness", 4, PlantedBugs.acknowledgesBeforeFsync(), RaftSwarmOptions::withManyCrashes);
    }

    @Test
    void acknowledgingBeforeFsyncIsFoundAsDivergingStateMachines() {
        assertFound("StateMachineSafety", 4, PlantedBugs.acknowledgesBeforeFsync(), RaftSwarmOptions::withManyCrashes);
    }

    @Test
    void grantingEveryVoteIsFoundAsTwoLeadersInATerm() {
        assertFound("OneLeaderPerTerm", 5, PlantedBugs.grantsEveryVote(), RaftSwarmOptions::withManyCrashes);
    }

    @Test
    void tamperingWithEntriesIsFoundAsLogsThatDoNotMatch() {
        assertFound("LogMatching", 1, PlantedBugs.tampersWithEntries(), RaftSwarmOptions::withManyCrashes);
    }

    @Test
    void acknowledgingFutureRoundsIsFoundAsStaleReads() {
        assertFound(
                "ReadsAreLinearizable", 14, PlantedBugs.acknowledgesFutureRounds(), RaftSwarmOptions::withOnlyPauses);
    }
}
