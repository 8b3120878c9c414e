package io.odradek.raft.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.odradek.testing.VirtualTime;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
                    new PinnedSeed(14, "ReadsAreLinearizable")));

    @TestFactory
    Stream<DynamicTest> theExpectedCheckerFindsTheBugAndTheSeedPassesWithoutIt() {
        return DynamicTest.stream(MUTATIONS.stream(), Mutation::bug, mutation -> {
            long found =
                    mutation.pinned.find(mutation.bug, mutation.seedsMax, seed -> mutation.run(seed, mutation.planted));
            assertDoesNotThrow(() -> mutation.run(found, SimNode.Bugs.NONE));
        });
    }

    @ParameterizedTest
    @EnumSource
    void theExpectedCheckerFindsTheMutantAndTheSeedPassesWithoutIt(Mutant mutant, @TempDir Path directory)
            throws Exception {
        try (var loader = mutant.compile(directory)) {
            var mutated = loader.loadClass(Mutant.class.getName()).getField(mutant.name());
            mutated.setAccessible(true);
            long found = mutant.pinned().find(mutant.name(), 400, (LongConsumer) mutated.get(null));
            assertDoesNotThrow(() -> mutant.accept(found));
        }
    }
}
