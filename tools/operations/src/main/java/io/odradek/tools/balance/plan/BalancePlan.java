package io.odradek.tools.balance.plan;

import java.util.List;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.common.TopicPartition;

/**
 * The moves that balance a cluster, and their effect on each broker.
 *
 * @param notes messages about what the plan cannot achieve
 */
public record BalancePlan(
        List<PartitionMove> moves,
        List<PlannedLogDirMove> logDirMoves,
        List<BrokerEffect> effects,
        RackSpread rackSpread,
        List<String> notes) {

    /** The partitions that have more replicas in one rack than necessary, before and after the plan. */
    public record RackSpread(List<TopicPartition> crowdedBefore, List<TopicPartition> crowdedAfter) {}

    /** The load on one broker. */
    public record BrokerLoad(long bytes, double bytesPerSecond, int replicas, int leaders) {}

    /** Gain and cost for one broker. The leader sends the copied data, whichever replica is removed. */
    public record BrokerEffect(
            BrokerModel broker, BrokerLoad before, BrokerLoad after, long receivedBytes, long sentBytes) {}

    public boolean isEmpty() {
        return moves.isEmpty() && logDirMoves.isEmpty();
    }

    /** The largest deviation from the mean among brokers that accept replicas, in percent. */
    public double skewPercent(ToDoubleFunction<BrokerEffect> measure) {
        var all = effects.stream()
                .filter(e -> e.broker().acceptsReplicas())
                .mapToDouble(measure)
                .summaryStatistics();
        double mean = all.getAverage();
        return mean == 0 ? 0 : 100 * Math.max(all.getMax() - mean, mean - all.getMin()) / mean;
    }

    /** The time that the busiest broker needs at this throttle rate. */
    public long minSeconds(long bytesPerSecond) {
        long most = effects.stream()
                .mapToLong(e -> Math.max(e.receivedBytes(), e.sentBytes()))
                .max()
                .orElse(0);
        return Math.ceilDiv(most, bytesPerSecond);
    }
}
