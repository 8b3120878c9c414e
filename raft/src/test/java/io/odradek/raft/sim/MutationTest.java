package io.odradek.raft.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.odradek.raft.core.Flaw;
import io.odradek.testing.VirtualTime;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Mutation test of the simulator: each bug is injected alone, and the expected checker must find it with a seed that
 * passes without the bug.
 */
@VirtualTime
final class MutationTest {

    private record Mutation(
            String bug, SimNode.Bugs planted, UnaryOperator<RaftSwarmOptions> world, int seedsMax, PinnedSeed pinned) {
        void run(long seed, SimNode.Bugs bugs) {
            RaftSwarmOptions swarm = world.apply(RaftSwarmOptions.draw(new SplittableRandom(seed)));
            new RaftSimulation(seed, swarm, bugs, Set.of(), false).run();
        }
    }

    private static Mutation flaw(Flaw flaw, UnaryOperator<RaftSwarmOptions> world, int seedsMax, PinnedSeed pinned) {
        String name = flaw.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new Mutation(name, PlantedBugs.flaw(flaw), world, seedsMax, pinned);
    }

    private static final List<Mutation> MUTATIONS = List.of(
            new Mutation(
                    "acknowledges before fsync",
                    PlantedBugs.acknowledgesBeforeFsync(),
                    RaftSwarmOptions::withManyCrashes,
                    50,
                    new PinnedSeed(1, "Invariants", "raftlog is corrupt")),
            new Mutation(
                    "vote not persisted",
                    PlantedBugs.forgetsVotes(),
                    RaftSwarmOptions::withManyElections,
                    400,
                    new PinnedSeed(17, "OneLeaderPerTerm")),
            new Mutation(
                    "grants every vote",
                    PlantedBugs.grantsEveryVote(),
                    RaftSwarmOptions::withManyCrashes,
                    100,
                    new PinnedSeed(5, "OneLeaderPerTerm")),
            new Mutation(
                    "tampers with entries",
                    PlantedBugs.tampersWithEntries(),
                    RaftSwarmOptions::withManyCrashes,
                    20,
                    new PinnedSeed(1, "LogMatching")),
            new Mutation(
                    "acknowledges future rounds",
                    PlantedBugs.acknowledgesFutureRounds(),
                    RaftSwarmOptions::withOnlyPauses,
                    100,
                    new PinnedSeed(14, "ReadsAreLinearizable")),
            flaw(
                    Flaw.CHANGES_BEFORE_OWN_TERM_COMMIT,
                    RaftSwarmOptions::withManyChanges,
                    50,
                    new PinnedSeed(2, "VotersChangeOneByOne")),
            flaw(
                    Flaw.CHANGES_TWO_AT_ONCE,
                    RaftSwarmOptions::withManyChanges,
                    50,
                    new PinnedSeed(1, "VotersChangeOneByOne")),
            flaw(
                    Flaw.REMOVED_LEADER_COUNTS_ITSELF,
                    RaftSwarmOptions::withManyChanges,
                    100,
                    new PinnedSeed(1, "CommitsByMajority")),
            flaw(Flaw.KEEPS_TRUNCATED_VOTERS, RaftSwarmOptions::withManyChanges, 200, new PinnedSeed(3, "VotersAgree")),
            flaw(
                    Flaw.VOTES_WITH_ANY_DIRECTORY,
                    RaftSwarmOptions::withLostDisks,
                    400,
                    new PinnedSeed(26, "LeaderCompleteness")),
            flaw(
                    Flaw.KNOWS_FIXED_VOTERS_BY_ID,
                    swarm -> swarm.withReplacedDisks(3),
                    300,
                    new PinnedSeed(12, "LeaderCompleteness")),
            flaw(
                    Flaw.ACCEPTS_STALE_TERM,
                    RaftSwarmOptions::withManyCuts,
                    100,
                    new PinnedSeed(51, "Invariants", "at most one leader per term")),
            flaw(Flaw.SKIPS_TRUNCATION, RaftSwarmOptions::withManyCuts, 50, new PinnedSeed(4, "StateMachineSafety")),
            flaw(
                    Flaw.COMMITS_OLDER_TERMS_BY_COUNTING,
                    RaftSwarmOptions::withManyCuts,
                    100,
                    new PinnedSeed(1, "CommitsByMajority")),
            flaw(
                    Flaw.VOTES_FOR_ANY_LOG,
                    RaftSwarmOptions::withManyCrashes,
                    100,
                    new PinnedSeed(1, "LeaderCompleteness")));

    @TestFactory
    Stream<DynamicTest> theExpectedCheckerFindsTheBugAndTheSeedPassesWithoutIt() {
        return DynamicTest.stream(MUTATIONS.stream(), Mutation::bug, mutation -> {
            long found =
                    mutation.pinned.find(mutation.bug, mutation.seedsMax, seed -> mutation.run(seed, mutation.planted));
            assertDoesNotThrow(() -> mutation.run(found, SimNode.Bugs.NONE));
        });
    }
}
