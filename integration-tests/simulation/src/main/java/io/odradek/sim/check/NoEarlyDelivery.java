package io.odradek.sim.check;

import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareGroupPlan;

/**
 * Checks that no record is delivered before its {@code delivery.time}, or before it is {@code delivery.delay.ms} old.
 * Brokers use their own clocks, so the check is exact only in runs without clock drift.
 */
public final class NoEarlyDelivery implements ClusterChecker {
    private final int delayMs;
    private final double clockDrift;

    /**
     * @param clockDrift the fraction by which a broker's clock may run fast or slow
     */
    public NoEarlyDelivery(ShareGroupPlan plan, double clockDrift) {
        this.delayMs = plan.delayMs();
        this.clockDrift = clockDrift;
    }

    @Override
    public void onShareEvent(ShareEvent event) {
        if (event instanceof ShareEvent.Delivered one) {
            double latestMs = one.atNanos() * (1 + clockDrift) / 1e6;
            double oldEnoughMs = (one.writtenMs() - ShareGroupPlan.BEGIN_MS) * (1 - clockDrift) + delayMs - 1;
            if (latestMs < one.dueMs() - ShareGroupPlan.BEGIN_MS || latestMs < oldEnoughMs) {
                throw new Violation(
                        NoEarlyDelivery.class,
                        "delivered too early: %s, with a delay of %d ms".formatted(one, delayMs));
            }
        }
    }
}
