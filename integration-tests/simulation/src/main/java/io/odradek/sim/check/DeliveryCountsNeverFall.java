package io.odradek.sim.check;

import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.AckConfirmed;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.Acquired;
import io.odradek.sim.client.ShareGroupPlan;

/**
 * Checks that a record's delivery count never decreases or exceeds the limit, also across leader changes. A new leader
 * may repeat the last count, unless the release of that delivery was confirmed.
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
            for (AckConfirmed release :
                    recordHistory.confirmations(AckType.RELEASE).toList()) {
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
            throw new Violation(
                    DeliveryCountsNeverFall.class, "invalid delivery count: %s, after %s".formatted(next, before));
        }
    }
}
