package io.odradek.tools.balance;

import io.odradek.tools.balance.run.Time;
import io.odradek.tools.partitions.Placement;
import io.odradek.tools.partitions.Replies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Bytes per second written to each partition: the mean over all samples, in which those older than an hour fade. */
final class WriteRates {
    private static final long MEMORY_MS = 3_600_000;

    /** A log at one moment. */
    record Mark(long bytes, long startOffset, long endOffset) {

        /** Where retention or compaction has taken bytes away, new records count at the log's mean size. */
        double bytesSince(Mark before) {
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
    private Map<TopicPartition, Mark> marks = Map.of();
    private long markedAtMs;
    private long coveredMs;

    double of(TopicPartition partition) {
        return rates.getOrDefault(partition, 0.0);
    }

    void sample(Admin admin, Survey survey) {
        long nowMs = Time.REAL.nowMs();
        var led = survey.placements().entrySet().stream()
                .filter(e -> e.getValue().leader() != Placement.NO_LEADER)
                .map(Map.Entry::getKey)
                .toList();
        var starts = offsets(admin, led, OffsetSpec.earliest());
        Map<TopicPartition, Mark> now = new HashMap<>();
        offsets(admin, led, OffsetSpec.latest())
                .forEach((p, end) ->
                        now.put(p, new Mark(survey.sizes().getOrDefault(p, 0L), starts.getOrDefault(p, 0L), end)));
        add(now, nowMs);
    }

    void add(Map<TopicPartition, Mark> now, long nowMs) {
        if (!marks.isEmpty()) {
            long passedMs = Math.max(1, nowMs - markedAtMs);
            coveredMs = Math.min(MEMORY_MS, coveredMs) + passedMs;
            double weight = (double) passedMs / coveredMs;
            rates.keySet().retainAll(now.keySet());
            now.forEach((p, mark) -> rates.put(
                    p, (1 - weight) * of(p) + weight * 1000 * mark.bytesSince(marks.getOrDefault(p, mark)) / passedMs));
        }
        marks = now;
        markedAtMs = nowMs;
    }

    private static Map<TopicPartition, Long> offsets(Admin admin, List<TopicPartition> partitions, OffsetSpec which) {
        var replies = admin.listOffsets(partitions.stream().collect(Collectors.toMap(p -> p, _ -> which)));
        return Replies.ofExisting(partitions.stream()
                .collect(
                        Collectors.toMap(p -> p, p -> replies.partitionResult(p).thenApply(info -> info.offset()))));
    }
}
