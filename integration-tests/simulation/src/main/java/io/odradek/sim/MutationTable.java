package io.odradek.sim;

import io.odradek.sim.mixed.client.MixedPlan;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.plant.PlantedBug;
import io.odradek.sim.plant.PlantedMirrorBug;
import io.odradek.sim.tier.TierPlan;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/** Mutation testing of the random runs: plants one bug at a time and counts the seeds until a checker detects it. */
final class MutationTable {
    private final long from;
    private final long seedsMax;

    MutationTable(long from, long seedsMax) {
        this.from = from;
        this.seedsMax = seedsMax;
    }

    /** Tiered only for the bugs of tiered storage. One bug is too unlikely to show without frequent power cuts. */
    private static RunPlan plan(PlantedBug bug, long seed) {
        if (bug.needsTiering()) {
            return RunPlan.tiered(seed, TierPlan.draw(seed), MixedPlan.NONE);
        }
        ClusterSwarm swarm = RunPlan.swarmOf(seed);
        return RunPlan.untiered(
                seed, bug == PlantedBug.FOLLOWER_CLAIMS_FLUSHED ? swarm.withFailingPower() : swarm, MixedPlan.NONE);
    }

    /** Prints the table, and returns false if a bug went undetected. */
    boolean print() {
        boolean all = true;
        System.out.println("| planted | found by | seeds from " + from + " |\n|---|---|---|");
        for (PlantedBug bug : PlantedBug.values()) {
            all &= printRow(
                    bug.description(),
                    bug,
                    (bugs, seed) -> new Simulation(seed, plan(bug, seed), Set.of(), bugs, false).run());
        }
        for (PlantedMirrorBug bug : PlantedMirrorBug.values()) {
            all &= printRow("a mirror: " + bug, bug, (bugs, seed) -> new MirrorSimulation(seed, bugs, false).run());
        }
        return all;
    }

    /** @throws ClusterFailure if the seed that fails with the bug also fails without it */
    private boolean printRow(String name, BugHooks bug, ObjLongConsumer<BugHooks> run) {
        for (long seed = from; seed < from + seedsMax; seed++) {
            try {
                run.accept(bug, seed);
            } catch (ClusterFailure failure) {
                run.accept(BugHooks.NONE, seed);
                System.out.printf("| %s | %s | %d |%n", name, failure.property(), seed - from + 1);
                return true;
            }
        }
        System.out.printf("| %s | nobody | more than %d |%n", name, seedsMax);
        return false;
    }
}
