package io.odradek.tools.balance;

import io.odradek.tools.balance.run.BalancerClock;
import io.odradek.tools.state.ClusterReader;
import io.odradek.tools.state.PartitionView;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Estimates the bytes per second written to each partition, as a mean over all samples in which those older than an
 * hour decay.
 */
final class WriteRateEstimator {
    private static final long DECAY_MS = 3_600_000;

    /** The size and offset range of a log at one moment. */
    record LogSample(long bytes, long startOffset, long endOffset) {

        /** If retention or compaction has removed bytes, new records are counted at the log's mean record size. */
        double bytesSince(LogSample before) {
            long records = endOffset - before.endOffset;
            if (records <= 0) {
                return 0;
            }
            return startOffset == before.startOffset && bytes >= before.bytes
                    ? (double) (bytes - before.bytes)
                    : (double) records * bytes / Math.max(1, endOffset - startOffset);
        }
    }

    private final Map<TopicPartition, Double> rates = new HashMap<>();
    private Map<TopicPartition, LogSample> samples = Map.of();
    private long sampledAtMs;
    private long coveredMs;

    double of(TopicPartition partition) {
        return rates.getOrDefault(partition, 0.0);
    }

    void sample(Admin admin, ClusterSnapshot snapshot) {
        long nowMs = BalancerClock.SYSTEM.nowMs();
        var reader = new ClusterReader(admin);
        var led = snapshot.placements().values().stream()
                .filter(PartitionView::hasLeader)
                .map(PartitionView::id)
                .toList();
        var starts = reader.offsets(led, OffsetSpec.earliest());
        Map<TopicPartition, LogSample> now = new HashMap<>();
        reader.offsets(led, OffsetSpec.latest())
                .forEach((p, end) -> now.put(
                        p, new LogSample(snapshot.sizes().getOrDefault(p, 0L), starts.getOrDefault(p, 0L), end)));
        add(now, nowMs);
    }

    void add(Map<TopicPartition, LogSample> now, long nowMs) {
        if (!samples.isEmpty()) {
            long elapsedMs = Math.max(1, nowMs - sampledAtMs);
            coveredMs = Math.min(DECAY_MS, coveredMs) + elapsedMs;
            double weight = (double) elapsedMs / coveredMs;
            rates.keySet().retainAll(now.keySet());
            now.forEach((p, sample) -> rates.put(
                    p,
                    (1 - weight) * of(p)
                            + weight * 1000 * sample.bytesSince(samples.getOrDefault(p, sample)) / elapsedMs));
        }
        samples = now;
        sampledAtMs = nowMs;
    }
}
