package io.odradek.sim.check;

import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareGroupPlan;

/**
 * No record is delivered before its {@code delivery.time}, or before it is {@code delivery.delay.ms} old: by the clocks
 * of brokers, so exactly in the runs where these do not drift.
 */
public final class NoEarlyDelivery implements ClusterChecker {
    private final int delayMs;
    private final double clockDrift;

    /** @param clockDrift by how much of the time a broker's clock may be wrong */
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
                throw new Violation(NoEarlyDelivery.class, "%s, with a delay of %d ms".formatted(one, delayMs));
            }
        }
    }
}
