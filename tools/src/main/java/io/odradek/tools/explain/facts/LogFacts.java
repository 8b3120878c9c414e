package io.odradek.tools.explain.facts;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * What was looked up in partitions' logs.
 *
 * @param starts log start offsets
 * @param recent the first offset after some time: {@link #OVERDUE_MS} ago, or a retention that is asked about
 */
public record LogFacts(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> recent, List<TransactionFacts> transactions) {
    public static final LogFacts NONE = new LogFacts(Map.of(), Map.of(), List.of());

    /** Longer than applications commonly wait between commits: Kafka Streams waits 30 s. */
    public static final long OVERDUE_MS = 60_000;

    public LogFacts {
        starts = Map.copyOf(starts);
        recent = Map.copyOf(recent);
        transactions = List.copyOf(transactions);
    }

    /** Whether old records wait at {@code offset}. A single one may be a transaction marker, which nobody reads. */
    public boolean isOverdue(TopicPartition partition, long offset) {
        return recent.getOrDefault(partition, 0L) > offset + 1;
    }
}
