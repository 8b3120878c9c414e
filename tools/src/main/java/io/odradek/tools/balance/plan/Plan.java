package io.odradek.tools.balance.plan;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * What to do, and what comes of it.
 *
 * @param notes what it cannot do, in sentences
 */
public record Plan(List<Move> moves, List<Shift> shifts, List<Effect> effects, List<String> notes) {

    /** What a broker carries. */
    public record Load(long bytes, double bytesPerSecond, int replicas, int leaders) {}

    /** Gain and cost for one broker. Leaders send the copies, whichever replica leaves. */
    public record Effect(Broker broker, Load before, Load after, long receivedBytes, long sentBytes) {}

    public boolean isEmpty() {
        return moves.isEmpty() && shifts.isEmpty();
    }

    /** How far from their mean the farthest of the brokers that take replicas is, in percent. */
    public double skewPercent(ToDoubleFunction<Effect> measure) {
        var all = effects.stream()
                .filter(e -> e.broker().isOpen())
                .mapToDouble(measure)
                .summaryStatistics();
        double mean = all.getAverage();
        return mean == 0 ? 0 : 100 * Math.max(all.getMax() - mean, mean - all.getMin()) / mean;
    }

    /** What the busiest broker needs under this throttle. */
    public long secondsAtLeast(long bytesPerSecond) {
        long most = effects.stream()
                .mapToLong(e -> Math.max(e.receivedBytes(), e.sentBytes()))
                .max()
                .orElse(0);
        return Math.ceilDiv(most, bytesPerSecond);
    }
}
