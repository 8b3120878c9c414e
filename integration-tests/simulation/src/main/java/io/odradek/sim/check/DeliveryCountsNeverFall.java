package io.odradek.sim.check;

import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.Acquired;
import io.odradek.sim.client.ShareEvent.AckConfirmed;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareGroupPlan;

/**
 * Neither a leader nor its successors count fewer deliveries of a record than before, or more than the limit. A
 * successor may count the last one again, unless its release was confirmed.
 */
public final class DeliveryCountsNeverFall implements ClusterChecker {
    private final DeliveryHistories histories = new DeliveryHistories();
    private final int limit;

    public DeliveryCountsNeverFall(ShareGroupPlan plan) {
        this.limit = plan.deliveries();
    }

    @Override
    public void onShareEvent(ShareEvent event) {
        if (event instanceof Acquired next) {
            DeliveryHistories.RecordHistory recordHistory = histories.of(next.position());
            require(next.count() >= 1 && next.count() <= limit, next, "a limit of " + limit);
            for (Acquired before : recordHistory.acquired()) {
                require(!next.when().follows(before.when()) || next.count() >= before.count(), next, before);
            }
            for (AckConfirmed release : recordHistory.confirmations(AckType.RELEASE).toList()) {
                require(
                        !next.when().follows(release.when())
                                || next.count() > release.sent().count(),
                        next,
                        release);
            }
        }
        histories.add(event);
    }

    private static void require(boolean holds, Acquired next, Object before) {
        if (!holds) {
            throw new Violation(DeliveryCountsNeverFall.class, "%s, after %s".formatted(next, before));
        }
    }
}
