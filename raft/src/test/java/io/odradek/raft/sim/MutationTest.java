package io.odradek.raft.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.raft.core.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Mutation test of the simulator: each bug is injected alone, and some checker must find it within a number of seeds.
 * Prints a table of the bugs, their checkers and the seeds needed.
 */
final class MutationTest {

    private record Mutation(String bug, SimNode.Bugs planted, UnaryOperator<RaftSwarmOptions> world, int seedsMax) {}

    private static Mutation flaw(Flaw flaw, UnaryOperator<RaftSwarmOptions> world, int seedsMax) {
        String name = flaw.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new Mutation(name, PlantedBugs.flaw(flaw), world, seedsMax);
    }

    private static final List<Mutation> MUTATIONS = List.of(
            new Mutation(
                    "acknowledges before fsync",
                    PlantedBugs.acknowledgesBeforeFsync(),
                    RaftSwarmOptions::withManyCrashes,
                    50),
            new Mutation("vote not persisted", PlantedBugs.forgetsVotes(), RaftSwarmOptions::withManyElections, 400),
            new Mutation("grants every vote", PlantedBugs.grantsEveryVote(), RaftSwarmOptions::withManyCrashes, 100),
            new Mutation(
                    "tampers with entries", PlantedBugs.tampersWithEntries(), RaftSwarmOptions::withManyCrashes, 20),
            new Mutation(
                    "acknowledges future rounds",
                    PlantedBugs.acknowledgesFutureRounds(),
                    RaftSwarmOptions::withOnlyPauses,
                    100),
            flaw(Flaw.CHANGES_BEFORE_OWN_TERM_COMMIT, RaftSwarmOptions::withManyChanges, 50),
            flaw(Flaw.CHANGES_TWO_AT_ONCE, RaftSwarmOptions::withManyChanges, 50),
            flaw(Flaw.REMOVED_LEADER_COUNTS_ITSELF, RaftSwarmOptions::withManyChanges, 100),
            flaw(Flaw.KEEPS_TRUNCATED_VOTERS, RaftSwarmOptions::withManyChanges, 200),
            flaw(Flaw.VOTES_WITH_ANY_DIRECTORY, RaftSwarmOptions::withLostDisks, 400),
            flaw(Flaw.KNOWS_FIXED_VOTERS_BY_ID, swarm -> swarm.withReplacedDisks(3), 300),
            flaw(Flaw.ACCEPTS_STALE_TERM, RaftSwarmOptions::withManyCuts, 100),
            flaw(Flaw.SKIPS_TRUNCATION, RaftSwarmOptions::withManyCuts, 50),
            flaw(Flaw.COMMITS_OLDER_TERMS_BY_COUNTING, RaftSwarmOptions::withManyCuts, 100),
            flaw(Flaw.VOTES_FOR_ANY_LOG, RaftSwarmOptions::withManyCrashes, 100));

    private record Search(Mutation mutation, String finder, int seeds) {}

    @Test
    void everyPlantedBugIsFoundWithinItsSeeds() {
        List<String> missed = new ArrayList<>();
        Set<String> finders = new TreeSet<>();
        System.out.printf("%-40s %-22s %s%n", "planted bug", "found by", "seeds (at most)");
        for (Search search :
                MUTATIONS.parallelStream().map(MutationTest::search).toList()) {
            Mutation mutation = search.mutation;
            System.out.printf("%-40s %-22s %d (%d)%n", mutation.bug, search.finder, search.seeds, mutation.seedsMax);
            finders.add(search.finder);
            if (search.finder.equals("nobody")) {
                missed.add(mutation.bug);
            }
        }
        assertTrue(missed.isEmpty(), "not found: " + missed);
        assertTrue(finders.size() >= 5, "one checker finds it all: " + finders);
    }

    private static Search search(Mutation mutation) {
        String finder = "nobody";
        int seeds = 0;
        while (finder.equals("nobody") && seeds < mutation.seedsMax) {
            finder = run(mutation, ++seeds);
        }
        return new Search(mutation, finder, seeds);
    }

    private static String run(Mutation mutation, long seed) {
        RaftSwarmOptions swarm = mutation.world.apply(RaftSwarmOptions.draw(new SplittableRandom(seed)));
        try {
            new RaftSimulation(seed, swarm, mutation.planted, Set.of(), false).run();
            return "nobody";
        } catch (SimulationFailure failure) {
            return failure.property();
        }
    }
}
