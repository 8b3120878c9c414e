package io.odradek.sim;

import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.mixed.client.MixedPlan;
import io.odradek.sim.tier.TierPlan;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Everything that a seed decides before its run: the cluster, the faults and the workloads.
 *
 * @param transactionalIds 0 without the transaction workload
 * @param uncleanElections whether a tiered topic allows them
 * @param faultPhaseMs how long the faults last
 */
record RunPlan(
        ClusterSwarm swarm,
        int transactionalIds,
        ShareGroupPlan shareGroup,
        MixedPlan mixed,
        TierPlan tier,
        boolean uncleanElections,
        long faultPhaseMs,
        List<Stress> stresses) {
    private static final long FAULT_PHASE_MS = 56_000;
    private static final long TIERED_FAULT_PHASE_MS = 36_000;

    static RunPlan of(long seed) {
        TierPlan tier = TierPlan.of(seed);
        MixedPlan mixed = MixedPlan.of(seed);
        RunPlan plan = tier.isEnabled() ? tiered(seed, tier, mixed) : untiered(seed, swarmOf(seed), mixed);
        return plan.with(Stress.of(seed));
    }

    RunPlan with(List<Stress> drawn) {
        return new RunPlan(swarm, transactionalIds, shareGroup, mixed, tier, uncleanElections, faultPhaseMs, drawn);
    }

    boolean has(Stress stress) {
        return stresses.contains(stress);
    }

    boolean hasBlackouts() {
        return has(Stress.BLACKOUTS) && !tier.isEnabled() && swarm.brokers() > 1;
    }

    ZoneLayout layout(long seed) {
        return has(Stress.ZONES) && swarm.brokers() > 1
                ? ZoneLayout.draw(Stress.ZONES.random(seed))
                : ZoneLayout.withoutRacks(swarm.brokers(), swarm.separate());
    }

    static ClusterSwarm swarmOf(long seed) {
        return ClusterSwarm.draw(new SplittableRandom(seed));
    }

    static RunPlan untiered(long seed, ClusterSwarm swarm, MixedPlan mixed) {
        return new RunPlan(
                swarm,
                TransactionWorkload.idsOf(seed),
                ShareGroupPlan.of(seed),
                mixed,
                TierPlan.NONE,
                false,
                FAULT_PHASE_MS,
                List.of());
    }

    /**
     * Tiering multiplies the work per record, so a run has the plain workload and at most one other. It keeps all of the
     * seed's faults.
     */
    static RunPlan tiered(long seed, TierPlan tier, MixedPlan mixed) {
        ShareGroupPlan shareGroup = mixed.isEmpty() ? ShareGroupPlan.of(seed) : ShareGroupPlan.NONE;
        boolean taken = !mixed.isEmpty() || shareGroup.partitions() > 0;
        int transactionalIds = taken ? 0 : Math.min(2, TransactionWorkload.idsOf(seed));
        ClusterSwarm swarm = swarmOf(seed);
        // A corrupt file could hit the only copy of a record that is not uploaded yet.
        boolean uncleanElections =
                !taken && transactionalIds == 0 && swarm.brokers() > 1 && !FaultyDiskInjector.existsIn(seed, swarm);
        return new RunPlan(
                swarm.withLighterLoad(taken || transactionalIds > 0),
                transactionalIds,
                shareGroup,
                mixed.isEmpty() ? mixed : mixed.withTiering(tier.switches()),
                tier,
                uncleanElections,
                TIERED_FAULT_PHASE_MS,
                List.of());
    }
}
