package io.odradek.tools.explain.facts;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Offsets and open transactions looked up in the partitions' logs.
 *
 * @param starts log start offsets
 * @param recent the first offset after a cutoff time: {@link #OVERDUE_MS} ago, or the retention time being
 *     evaluated
 */
public record LogFacts(
        Map<TopicPartition, Long> starts, Map<TopicPartition, Long> recent, List<TransactionFacts> transactions) {
    public static final LogFacts NONE = new LogFacts(Map.of(), Map.of(), List.of());

    /** Longer than common commit intervals; Kafka Streams commits every 30 s. */
    public static final long OVERDUE_MS = 60_000;

    public LogFacts {
        starts = Map.copyOf(starts);
        recent = Map.copyOf(recent);
        transactions = List.copyOf(transactions);
    }

    /**
     * Whether old records are unread from {@code offset} on. A single one does not count: it may be a transaction
     * marker, which consumers never see.
     */
    public boolean isOverdue(TopicPartition partition, long offset) {
        return recent.getOrDefault(partition, 0L) > offset + 1;
    }
}
