package io.odradek.sim;

import io.odradek.raft.sim.SimNetwork;
import java.util.random.RandomGenerator;

/**
 * The cluster size, fault mix and workload of one run (swarm testing). They are drawn from the seed so that each run
 * stresses something different: many runs with a few kinds of fault find more than one run with all kinds.
 *
 * @param separate whether controllers run on dedicated nodes
 * @param snapshotBytes bytes of metadata log between two snapshots
 * @param syncFlush whether records are fsynced before they are acknowledged; if not, the run has no power cuts
 */
public record ClusterSwarm(
        int brokers,
        boolean separate,
        int shards,
        boolean syncFlush,
        double clockDrift,
        long ioNanosMax,
        SimNetwork.Quality raftNetwork,
        long delayNanosMax,
        long snapshotBytes,
        Faults faults,
        Load load,
        Disks disks) {

    /**
     * The fault rate and the relative weight of each kind of fault.
     *
     * @param faultEveryMs mean time between faults, 0 for none
     */
    public record Faults(
            long faultEveryMs,
            double kills,
            double powerCuts,
            double diskCrashes,
            double diskErrors,
            double pauses,
            double cuts,
            double resets,
            double slowDisks,
            double stops,
            double transfers,
            double fullDisks,
            double bitFlips) {
        static final Faults NONE = new Faults(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

        /** Returns the same weights, with a mean time between faults of at most {@code ms}. */
        Faults atLeastEvery(long ms) {
            return faultEveryMs > 0 && faultEveryMs < ms
                    ? this
                    : new Faults(
                            ms,
                            kills,
                            powerCuts,
                            diskCrashes,
                            diskErrors,
                            pauses,
                            cuts,
                            resets,
                            slowDisks,
                            stops,
                            transfers,
                            fullDisks,
                            bitFlips);
        }
    }

    /**
     * Disk replacement faults. Runs that have them may use {@code min.insync.replicas=1}, so that a fault more often
     * hits the last replica that has a record.
     *
     * @param logDirs log directories per broker
     * @param replacements the weight of faults that remove a broker's disks
     * @param ofControllers the weight of faults that remove a controller's disk
     */
    public record Disks(int logDirs, double replacements, double ofControllers) {
        static final Disks FIXED = new Disks(1, 0, 0);
    }

    /** The client workload. */
    public record Load(
            int topics,
            int partitions,
            int replicas,
            int minInSync,
            int producers,
            int readers,
            int inFlight,
            long pauseMsMax,
            int rollMs,
            GroupLoad groupLoad,
            AdminLoad adminLoad) {

        Load withReplicas(int count, int inSyncAtLeast) {
            return new Load(
                    topics,
                    partitions,
                    count,
                    inSyncAtLeast,
                    producers,
                    readers,
                    inFlight,
                    pauseMsMax,
                    rollMs,
                    groupLoad,
                    adminLoad);
        }
    }

    /**
     * The admin workload.
     *
     * @param churns the number of topics that are repeatedly created, used and deleted
     * @param lifeMsMax the longest time that such a topic is written to before its deletion
     * @param moveEveryMsMax the longest time between two reassignments or elections; 0 for none
     */
    public record AdminLoad(int churns, long lifeMsMax, long moveEveryMsMax) {}

    /**
     * The consumer group workload.
     *
     * @param groups the number of groups, 0 for none
     * @param members members per group
     * @param staticFraction the fraction of members that are static
     * @param lifeMsMax the longest time before a member leaves, crashes or freezes; 0 for unlimited
     */
    public record GroupLoad(int groups, int members, double staticFraction, long lifeMsMax) {}

    /** Draws a random configuration. */
    public static ClusterSwarm draw(RandomGenerator random) {
        int[] sizes = {1, 3, 3, 3, 3, 3, 3, 4, 5};
        int brokers = sizes[random.nextInt(sizes.length)];
        boolean sync = random.nextInt(4) > 0;
        boolean slow = random.nextInt(4) == 0;
        long delayMax = slow ? 30_000_000 : 1_000_000;
        int replicas = Math.min(brokers, random.nextInt(6) == 0 ? 1 + random.nextInt(3) : 3);
        ClusterSwarm config = new ClusterSwarm(
                brokers,
                random.nextInt(4) == 0,
                1 + random.nextInt(2),
                sync,
                pick(random, 0, 0, 0.01, 0.1),
                (long) pick(random, 200_000, 3_000_000, 40_000_000),
                new SimNetwork.Quality(
                        100_000,
                        delayMax,
                        pick(random, 0, 0, 0.01, 0.05),
                        pick(random, 0, 0, 0.05),
                        random.nextInt(3) == 0),
                delayMax,
                (long) pick(random, 8_000, 40_000, 20 << 20),
                new Faults(
                        (long) pick(random, 0, 500, 1500, 4000),
                        pick(random, 0, 1, 3),
                        sync ? pick(random, 0, 1, 3) : 0,
                        sync ? pick(random, 0, 1, 3) : 0,
                        pick(random, 0, 0, 0.5),
                        pick(random, 0, 1),
                        pick(random, 0, 1, 3),
                        pick(random, 0, 1),
                        pick(random, 0, 0.5),
                        pick(random, 0, 1),
                        pick(random, 0, 1),
                        pick(random, 0, 0, 1),
                        pick(random, 0, 0, 1)),
                new Load(
                        1 + random.nextInt(2),
                        1 + random.nextInt(4),
                        replicas,
                        Math.max(1, replicas - 1),
                        1 + random.nextInt(3),
                        1 + random.nextInt(2),
                        1 + random.nextInt(5),
                        (long) pick(random, 20, 100, 400),
                        (int) pick(random, 300, 2_000, 600_000),
                        groupLoad(random),
                        new AdminLoad((int) pick(random, 0, 0, 1, 2), (long) pick(random, 100, 2_000, 10_000), (long)
                                pick(random, 0, 0, 1_000, 8_000))),
                Disks.FIXED);
        // Drawn last, so that it does not affect the other values that a seed produces.
        return brokers > 1 && random.nextInt(3) == 0 ? config.withReplacedDisks(random) : config;
    }

    private ClusterSwarm withReplacedDisks(RandomGenerator random) {
        int replicas = 2 + random.nextInt(2);
        return new ClusterSwarm(
                brokers,
                separate,
                shards,
                syncFlush,
                clockDrift,
                ioNanosMax,
                raftNetwork,
                delayNanosMax,
                snapshotBytes,
                faults.atLeastEvery(1500),
                load.withReplicas(replicas, 1 + random.nextInt(replicas - 1)),
                new Disks((int) pick(random, 1, 2, 3), pick(random, 1, 3), pick(random, 0, 1)));
    }

    /** Returns a variant with three brokers, slow fsyncs and frequent power cuts. */
    ClusterSwarm withFailingPower() {
        return new ClusterSwarm(
                3,
                separate,
                shards,
                true,
                clockDrift,
                40_000_000,
                raftNetwork,
                delayNanosMax,
                snapshotBytes,
                new Faults(500, 0, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0),
                new Load(
                        load.topics,
                        load.partitions,
                        3,
                        2,
                        load.producers,
                        load.readers,
                        load.inFlight,
                        20,
                        load.rollMs,
                        load.groupLoad,
                        load.adminLoad),
                disks);
    }

    /**
     * Returns a variant with one small topic.
     *
     * @param minimal whether another workload needs the time, so that there are no groups and no churn
     */
    ClusterSwarm withLighterLoad(boolean minimal) {
        GroupLoad groups = load.groupLoad;
        AdminLoad admin = load.adminLoad;
        var lighter = new Load(
                1,
                minimal ? 1 : Math.min(2, load.partitions),
                load.replicas,
                load.minInSync,
                minimal ? 1 : Math.min(2, load.producers),
                1,
                load.inFlight,
                minimal ? 400 : Math.max(150, load.pauseMsMax),
                load.rollMs,
                new GroupLoad(
                        minimal ? 0 : Math.min(1, groups.groups),
                        Math.min(2, groups.members),
                        groups.staticFraction,
                        groups.lifeMsMax),
                new AdminLoad(minimal ? 0 : Math.min(1, admin.churns), admin.lifeMsMax, admin.moveEveryMsMax));
        return new ClusterSwarm(
                brokers,
                separate,
                shards,
                syncFlush,
                clockDrift,
                ioNanosMax,
                raftNetwork,
                delayNanosMax,
                snapshotBytes,
                faults,
                lighter,
                disks);
    }

    private static GroupLoad groupLoad(RandomGenerator random) {
        return new GroupLoad(
                (int) pick(random, 0, 0, 0, 0, 1, 2), 1 + random.nextInt(4), pick(random, 0, 0, 0.5, 1), (long)
                        pick(random, 0, 6_000, 20_000));
    }

    private static double pick(RandomGenerator random, double... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
