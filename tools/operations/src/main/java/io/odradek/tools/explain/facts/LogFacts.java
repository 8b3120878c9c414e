package io.odradek.tools.explain.facts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Offsets, records and open transactions looked up in the partitions' logs.
 *
 * @param starts log start offsets
 * @param recent the first offset after a cutoff time: the one that became due {@link #OVERDUE_MS} ago, or the retention
 *     time being evaluated
 * @param due for topics with {@code delivery.delay.ms}, the first offset that was not due at the first sample
 * @param probes what the tool could read where groups have stopped
 */
public record LogFacts(
        Map<TopicPartition, Long> starts,
        Map<TopicPartition, Long> recent,
        List<TransactionFacts> transactions,
        Map<TopicPartition, Long> due,
        Map<NextRecord.Position, NextRecord> probes,
        Map<TopicPartition, FutureTimestamp> future) {
    public static final LogFacts NONE = new LogFacts(Map.of(), Map.of(), List.of());

    /** Longer than common commit intervals; Kafka Streams commits every 30 s. */
    public static final long OVERDUE_MS = 60_000;

    public LogFacts {
        starts = Map.copyOf(starts);
        recent = Map.copyOf(recent);
        transactions = List.copyOf(transactions);
        due = Map.copyOf(due);
        probes = Map.copyOf(probes);
        future = Map.copyOf(future);
    }

    public LogFacts(
            Map<TopicPartition, Long> starts, Map<TopicPartition, Long> recent, List<TransactionFacts> transactions) {
        this(starts, recent, transactions, Map.of(), Map.of(), Map.of());
    }

    /** Empty if the tool did not or could not fetch from there. */
    public Optional<NextRecord> probe(TopicPartition partition, long offset) {
        return Optional.ofNullable(probes.get(new NextRecord.Position(partition, offset)));
    }

    /**
     * Whether old records are unread from {@code offset} on. Without a probe a single one does not count: it may be a
     * transaction marker, which consumers never see.
     */
    public boolean isOverdue(TopicPartition partition, long offset) {
        long firstRecent = recent.getOrDefault(partition, 0L);
        return probe(partition, offset).orElse(null) instanceof NextRecord.Intact(long next)
                ? firstRecent > next
                : firstRecent > offset + 1;
    }
}
