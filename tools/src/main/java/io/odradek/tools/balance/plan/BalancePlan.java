package io.odradek.tools.balance.plan;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * What to do, and what comes of it.
 *
 * @param notes what it cannot do, in sentences
 */
public record BalancePlan(List<PartitionMove> moves, List<PlannedLogDirMove> logDirMoves, List<BrokerEffect> effects, List<String> notes) {

    /** What a broker carries. */
    public record BrokerLoad(long bytes, double bytesPerSecond, int replicas, int leaders) {}

    /** Gain and cost for one broker. Leaders send the copies, whichever replica leaves. */
    public record BrokerEffect(BrokerModel broker, BrokerLoad before, BrokerLoad after, long receivedBytes, long sentBytes) {}

    public boolean isEmpty() {
        return moves.isEmpty() && logDirMoves.isEmpty();
    }

    /** How far from their mean the farthest of the brokers that take replicas is, in percent. */
    public double skewPercent(ToDoubleFunction<BrokerEffect> measure) {
        var all = effects.stream()
                .filter(e -> e.broker().acceptsReplicas())
                .mapToDouble(measure)
                .summaryStatistics();
        double mean = all.getAverage();
        return mean == 0 ? 0 : 100 * Math.max(all.getMax() - mean, mean - all.getMin()) / mean;
    }

    /** What the busiest broker needs under this throttle. */
    public long minSeconds(long bytesPerSecond) {
        long most = effects.stream()
                .mapToLong(e -> Math.max(e.receivedBytes(), e.sentBytes()))
                .max()
                .orElse(0);
        return Math.ceilDiv(most, bytesPerSecond);
    }
}
