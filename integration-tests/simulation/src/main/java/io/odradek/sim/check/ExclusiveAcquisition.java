package io.odradek.sim.check;

import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.Acquired;
import io.odradek.sim.client.ShareGroupPlan;

/**
 * Checks that a leader does not deliver a record while another member holds its acquisition lock: until that member
 * acknowledges it, its connection closes, or the lock expires on the fastest clock. Also checks that each delivery goes
 * to one member only.
 */
public final class ExclusiveAcquisition implements ClusterChecker {
    private final DeliveryHistories histories = new DeliveryHistories();
    private final long lockNanos;

    /**
     * @param clockDrift the fraction by which a broker's clock may run fast or slow
     */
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
                        && (next.count() == held.count()
                                || (next.count() > held.count() && holds(held, recordHistory, next)))) {
                    throw new Violation(
                            ExclusiveAcquisition.class,
                            "a record was acquired twice: %s, and %s".formatted(held, next));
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
        long lockedNanos = recordHistory
                .confirmations(AckType.RENEW)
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
