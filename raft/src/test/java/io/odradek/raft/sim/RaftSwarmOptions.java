package io.odradek.raft.sim;

import io.odradek.raft.RaftConfig;
import java.util.random.RandomGenerator;

/**
 * The quorum shape and fault mix of one run (swarm testing). Derived from the seed, so that each run stresses something
 * else: one run with every fault finds less than many runs with a few.
 *
 * @param dynamic voters may change, and disks may be lost permanently
 * @param faultEveryMs the mean time between faults; 0 for none
 * @param downMsMax the maximum downtime of a node
 */
public record RaftSwarmOptions(
        int voters,
        int observers,
        boolean dynamic,
        SimNetwork.Quality network,
        long syncNanosMax,
        double clockDrift,
        long faultEveryMs,
        long downMsMax,
        Faults faults,
        int proposalsPerSecond,
        int payloadBytesMax,
        RaftConfig.Limits limits,
        RaftConfig.Snapshots snapshots) {

    /**
     * The relative frequency of each fault. Voter changes need a dynamic quorum.
     *
     * @param diskCrashes power is lost during a disk operation
     * @param diskFailures the disk reports an error
     * @param transfers a leadership transfer is requested
     * @param stalls the disk hangs for a while
     * @param fullDisks the disk is full for a while
     * @param voterChanges a voter is added, removed or moved
     * @param diskLosses a node restarts with a blank disk: as a new node in a dynamic quorum, under its old id in
     *     a static one
     * @param olderDiskRestores a node restarts with an older copy of its disk
     * @param bitFlips a durable bit flips; in a static quorum, a file is deleted or truncated
     * @param voteCrashes the fraction of granted votes that are followed by an immediate crash; not relative
     */
    public record Faults(
            double crashes,
            double diskCrashes,
            double diskFailures,
            double pauses,
            double cuts,
            double resets,
            double transfers,
            double stalls,
            double fullDisks,
            double voterChanges,
            double diskLosses,
            double olderDiskRestores,
            double bitFlips,
            double voteCrashes) {
        static final Faults NONE = new Faults(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    }

    private static final int NODES_MAX = 7;

    private static final RaftConfig.Limits TINY = new RaftConfig.Limits(300, 3, 700, 3_000, 1_000, 2_000, 100, 6);

    /** Generates random options. */
    public static RaftSwarmOptions draw(RandomGenerator random) {
        boolean dynamic = random.nextInt(3) != 0;
        int[] sizes = {1, 2, 3, 3, 3, 3, 3, 5, 5, 4};
        int voters = sizes[random.nextInt(sizes.length)];
        int observers = random.nextInt(4) == 0 ? 1 + random.nextInt(2) : 0;
        if (dynamic) {
            observers = random.nextInt(NODES_MAX + 1 - voters);
        }
        boolean slow = random.nextInt(4) == 0;
        SimNetwork.Quality network = new SimNetwork.Quality(
                100_000,
                slow ? 80_000_000 : 2_000_000,
                pick(random, 0, 0, 0.01, 0.1),
                pick(random, 0, 0, 0.02, 0.1),
                random.nextInt(3) == 0);
        return new RaftSwarmOptions(
                voters,
                observers,
                dynamic,
                network,
                (long) pick(random, 200_000, 5_000_000, 60_000_000),
                pick(random, 0, 0, 0.02, 0.2),
                (long) pick(random, 0, 300, 1000, 3000),
                (long) pick(random, 4000, 4000, 200),
                faults(random, dynamic),
                (int) pick(random, 5, 50, 300),
                (int) pick(random, 10, 100, 400),
                random.nextBoolean() ? TINY : RaftConfig.Limits.DEFAULT,
                random.nextInt(3) == 0
                        ? RaftConfig.Snapshots.DEFAULT
                        : new RaftConfig.Snapshots(
                                (long) pick(random, 1_000, 5_000, 20_000), 60_000, (long) pick(random, 0, 3_000)));
    }

    private static Faults faults(RandomGenerator random, boolean dynamic) {
        return new Faults(
                pick(random, 0, 1, 3),
                pick(random, 0, 1, 3),
                pick(random, 0, 0.5),
                pick(random, 0, 1),
                pick(random, 0, 1, 3),
                pick(random, 0, 1),
                pick(random, 0, 1),
                pick(random, 0, 0, 1),
                pick(random, 0, 0, 0.5),
                dynamic ? pick(random, 1, 3, 8) : 0,
                pick(random, 0, 0, 0.5, 1.5),
                pick(random, 0, 0, 4),
                pick(random, 0, 0, 1),
                pick(random, 0, 0, 0.1));
    }

    private RaftSwarmOptions with(int nodes, boolean changes, long everyMs, long downMs, Faults others) {
        return new RaftSwarmOptions(
                nodes,
                changes ? Math.max(0, 5 - nodes) : 0,
                changes,
                network,
                syncNanosMax,
                0,
                everyMs,
                downMs,
                others,
                50,
                100,
                limits,
                snapshots);
    }

    /** These options, with frequent crashes. */
    RaftSwarmOptions withManyCrashes() {
        return with(3, false, 500, 4000, new Faults(3, 3, 0, 0, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0));
    }

    /** These options, with process pauses as the only fault. */
    RaftSwarmOptions withOnlyPauses() {
        RaftSwarmOptions pausing = with(3, false, 300, 4000, new Faults(0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
        return new RaftSwarmOptions(
                3, 0, false, network, 200_000, 0, 300, 4000, pausing.faults, 300, 10, limits, snapshots);
    }

    /** These options, with colliding elections and voter crashes between them. */
    RaftSwarmOptions withManyElections() {
        RaftSwarmOptions busy = with(5, false, 100, 100, new Faults(5, 0, 0, 0, 1, 3, 5, 0, 0, 0, 0, 0, 0, 0.3));
        return new RaftSwarmOptions(
                5,
                0,
                false,
                new SimNetwork.Quality(100_000, 80_000_000, 0.01, 0.2, true),
                200_000,
                0,
                busy.faultEveryMs,
                busy.downMsMax,
                busy.faults,
                10,
                10,
                limits,
                snapshots);
    }

    /** These options, with leaders partitioned from the rest in one or both directions. */
    RaftSwarmOptions withManyCuts() {
        return with(3, false, 400, 4000, new Faults(1, 0, 0, 1, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0));
    }

    /** These options, with constant voter changes. */
    RaftSwarmOptions withManyChanges() {
        return with(3, true, 200, 2000, new Faults(2, 1, 0, 0, 2, 1, 1, 0, 0, 10, 0, 0, 0, 0));
    }

    /** These options, with lost disks whose voters are replaced. */
    RaftSwarmOptions withLostDisks() {
        return with(3, true, 200, 2000, new Faults(2, 0, 0, 1, 3, 1, 0, 0, 0, 4, 6, 0, 0, 0));
    }

    /** These options, with static voters whose disks are replaced or restored from an older copy. */
    RaftSwarmOptions withReplacedDisks(int nodes) {
        return with(nodes, false, 300, 3000, new Faults(4, 0, 0, 0, 3, 1, 0, 0, 0, 0, 4, 1, 0, 0));
    }

    /** Three voters and no faults; the test injects its own. */
    static RaftSwarmOptions calm() {
        return new RaftSwarmOptions(
                3,
                0,
                false,
                new SimNetwork.Quality(100_000, 500_000, 0, 0, false),
                4_000_000,
                0,
                0,
                0,
                Faults.NONE,
                20,
                100,
                RaftConfig.Limits.DEFAULT,
                RaftConfig.Snapshots.DEFAULT);
    }

    private static double pick(RandomGenerator random, double... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
