package io.odradek.log.model;

import io.odradek.log.clean.CleanPlan;
import io.odradek.log.clean.CleanRules;
import io.odradek.log.clean.CompactionLimits;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.clean.OffsetMap;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.remote.rewrite.RemoteCleanPlanner;
import io.odradek.log.remote.rewrite.RemoteCleaning;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Compacts a {@link ModelTier} as a leader does. Any other operation can come between two steps. */
final class ModelRemoteCleaner {
    private final SplittableRandom random;
    private final ModelTier tier;
    private final CleanRules rules;
    private final DeliveryRules delivery;
    private RemoteCleanPlanner planner = new RemoteCleanPlanner();
    private int leaderEpoch;
    private long plannedTo;
    private @Nullable RemoteCleaning cleaning;
    private RemoteCleaning.@Nullable Step uncommitted;

    ModelRemoteCleaner(SplittableRandom random, ModelTier tier, CleanRules rules, DeliveryRules delivery) {
        this.random = random;
        this.tier = tier;
        this.rules = rules;
        this.delivery = delivery;
    }

    long plannedTo() {
        return plannedTo;
    }

    /** Returns false if there is nothing to compact. After a failure of the store, the next call repeats the step. */
    boolean run(PartitionLog leader, int epoch, long removableBelow, int stepsMax, long nowMs) {
        if (epoch != leaderEpoch) {
            leaderEpoch = epoch;
            planner = new RemoteCleanPlanner();
            cleaning = null;
            uncommitted = null;
        }
        if (cleaning == null) {
            cleaning = begin(leader, removableBelow, nowMs);
        }
        boolean found = cleaning != null;
        for (int left = stepsMax; left > 0 && cleaning != null; left--) {
            if (uncommitted == null) {
                uncommitted = cleaning.next(tier.remote()).join();
            } else {
                commit(cleaning, uncommitted);
            }
        }
        return found;
    }

    private @Nullable RemoteCleaning begin(PartitionLog leader, long removableBelow, long nowMs) {
        CleanPlan.Decision decision = planner.plan(
                        tier.remote(), tier.cleanedTo, Long.MAX_VALUE, delivery.applyTo(rules), removableBelow, nowMs)
                .join();
        if (!(decision instanceof CleanPlan.Clean plan)) {
            return null;
        }
        plannedTo = Math.max(plannedTo, plan.to());
        int slots = random.nextInt(3) == 0 ? random.nextInt(2, 6) : 16;
        return new RemoteCleaning(
                tier.store,
                plan,
                new OffsetMap((long) slots * OffsetMap.ENTRY_BYTES, 1, 100),
                new CompactionLimits(tier.startOffset, plan.to(), removableBelow, delivery, rules.lagMinMs(), nowMs),
                leader.producerTail(),
                rules.deleteRetentionMs(),
                tier.mergeRules());
    }

    private void commit(RemoteCleaning running, RemoteCleaning.Step step) {
        boolean needed = step.rewrite() != null || (step.last() && step.cleanedTo() > tier.cleanedTo);
        if (needed && !tier.commit(step.rewrite(), step.cleanedTo(), leaderEpoch)) {
            cleaning = null;
        } else if (step.last()) {
            planner.completed(running);
            cleaning = null;
        }
        uncommitted = null;
    }
}
