package io.odradek.sim.check;

import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.Acquired;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareGroupPlan;

/**
 * A leader gives a record to nobody while a member holds it: until that lets it go, its connection is gone, or the lock
 * is over on the fastest clock. Nor is each delivery given to more than one.
 */
public final class ExclusiveAcquisition implements ClusterChecker {
    private final DeliveryHistories histories = new DeliveryHistories();
    private final long lockNanos;

    /** @param clockDrift by how much of the time a broker's clock may be wrong */
    public ExclusiveAcquisition(ShareGroupPlan plan, double clockDrift) {
        // A broker counts whole milliseconds.
        this.lockNanos = (long) ((plan.lockMs() - 1) * 1e6 / (1 + clockDrift));
    }

    @Override
    public void onShareEvent(ShareEvent event) {
        if (event instanceof Acquired next) {
            DeliveryHistories.RecordHistory recordHistory = histories.of(next.position());
            for (Acquired held : recordHistory.acquired()) {
                if (next.when().sharesLeaderTermWith(held.when())
                        && (next.count() == held.count() || (next.count() > held.count() && holds(held, recordHistory, next)))) {
                    throw new Violation(ExclusiveAcquisition.class, "%s, and %s".formatted(held, next));
                }
            }
        }
        histories.add(event);
    }

    private boolean holds(Acquired held, DeliveryHistories.RecordHistory recordHistory, Acquired next) {
        boolean released = recordHistory.sent().stream()
                .anyMatch(sent -> sent.member().equals(held.member())
                        && sent.ackType() != AckType.RENEW
                        && sent.atNanos() >= held.when().receivedNanos());
        long lockedNanos = recordHistory.confirmations(AckType.RENEW)
                .filter(renewal -> renewal.when().sharesLeaderTermWith(held.when())
                        && renewal.sent().member().equals(held.member())
                        && renewal.sent().count() == held.count())
                .mapToLong(renewal -> renewal.when().sentNanos())
                .reduce(held.when().sentNanos(), Math::max);
        return !released
                && next.when().receivedNanos() < lockedNanos + lockNanos
                && held.connected().getAsBoolean();
    }
}
