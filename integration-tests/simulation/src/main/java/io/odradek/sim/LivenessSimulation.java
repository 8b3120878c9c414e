package io.odradek.sim;

import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * One of three nodes gets a {@link PermanentFault}. From 15 s later, every partition must acknowledge writes at normal speed under a
 * leader that no longer changes, and nothing acknowledged may be lost. Consecutive seeds go through all faults, first on the active
 * controller and then on another node.
 */
final class LivenessSimulation {
    private static final long MS = 1_000_000;
    private static final long RECOVERY_MS = 15_000;

    /** Longer than a demoted broker needs to be restored and to regain its leaderships. */
    private static final long OBSERVED_MS = 20_000;

    /** Long enough for followers to reach their longest fetch wait. */
    private static final long IDLE_MS = 20_000;

    /** More than this between two acknowledgements of a partition is an outage. */
    private static final long GAP_MS_MAX = 1_500;

    private static final List<SimPartition> PARTITIONS =
            IntStream.range(0, 3).mapToObj(p -> new SimPartition("t", p)).toList();

    private final long seed;
    private final PermanentFault fault;
    private final boolean onActiveController;
    private final ScriptedCluster cluster;
    private final Map<SimPartition, Long> acknowledgedMs = new HashMap<>();
    private long outageEndMs;

    LivenessSimulation(long seed, BugHooks bugs) {
        int faults = PermanentFault.values().length;
        this.seed = seed;
        this.fault = List.of(PermanentFault.values()).get(Math.floorMod(seed, faults));
        this.onActiveController = seed / faults % 2 == 0;
        String minInSync = new SplittableRandom(seed).nextInt(4) == 0 ? "1" : "2";
        this.cluster = new ScriptedCluster(seed, Map.of("min.insync.replicas", minInSync), bugs);
    }

    /**
     * Returns the milliseconds from the fault to the end of the last outage.
     *
     * @throws ClusterFailure if the cluster does not recover in time, or loses a record
     */
    long run() {
        try {
            return recover();
        } catch (RuntimeException e) {
            String scene = fault + (onActiveController ? " on the active controller" : " on a standby controller");
            throw new ClusterFailure(
                    seed, "--liveness --replay", "MajorityServes", String.valueOf(e.getMessage()), scene, e);
        }
    }

    private long recover() {
        cluster.world.streams().delay(50_000, cluster.random.nextLong(1, 10) * MS);
        cluster.createTopic("t", PARTITIONS.size(), 3, Map.of());
        var producer = new IdempotentProducer(cluster.client(), new Acknowledgements(), PARTITIONS, 5, 50 * MS, 1_000);
        boolean idle = cluster.random.nextInt(4) == 0;
        cluster.run(idle ? IDLE_MS + cluster.random.nextLong(IDLE_MS) : 0);
        producer.begin();
        cluster.run(idle ? 0 : cluster.random.nextLong(500, 3_000));
        long faultMs = cluster.nowMs();
        SimHost victim = victim();
        fault.inflict(cluster, victim);
        cluster.run(RECOVERY_MS);
        List<Integer> epochs = leaderEpochs();
        cluster.run(OBSERVED_MS);
        PARTITIONS.forEach(this::closeGap);
        long outageMs = Math.max(0, outageEndMs - faultMs);
        if (outageMs > RECOVERY_MS) {
            throw new IllegalStateException("writes still waited %d ms after the fault; %s"
                    .formatted(outageMs, Convergence.describePending(cluster.hosts)));
        }
        if (!epochs.equals(leaderEpochs())) {
            throw new IllegalStateException("leadership flaps: epochs %s, then %s".formatted(epochs, leaderEpochs()));
        }
        producer.end();
        cluster.await("every write is acknowledged", RECOVERY_MS, producer::isDone);
        // The majority must hold everything; an isolated former leader would show readers its old high watermark.
        victim.kill();
        cluster.run(RECOVERY_MS);
        cluster.verify(PARTITIONS);
        return outageMs;
    }

    private SimHost victim() {
        return cluster.hosts.stream()
                .filter(host -> Objects.requireNonNull(host.controller()).active() == onActiveController)
                .findFirst()
                .orElseThrow();
    }

    private List<Integer> leaderEpochs() {
        cluster.await(
                "a controller is active",
                GAP_MS_MAX,
                () -> LatestMetadata.of(cluster.hosts).isPresent());
        return PARTITIONS.stream()
                .map(at -> cluster.partition(at).leaderEpoch())
                .toList();
    }

    private void closeGap(SimPartition at) {
        if (cluster.nowMs() - acknowledgedMs.getOrDefault(at, 0L) > GAP_MS_MAX) {
            outageEndMs = cluster.nowMs();
        }
        acknowledgedMs.put(at, cluster.nowMs());
    }

    private final class Acknowledgements implements ClientHistory {
        @Override
        public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
            closeGap(at);
            cluster.history.acknowledged(at, first, count, offset);
        }

        @Override
        public void unexpected(String client, String what) {
            cluster.history.unexpected(client, what);
        }
    }
}
