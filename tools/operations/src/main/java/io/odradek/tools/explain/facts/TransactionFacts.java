package io.odradek.tools.explain.facts;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The oldest open transaction of a partition.
 *
 * @param id its transactional id; null if no coordinator knows of it on this partition
 * @param orphaned whether it is certain that no coordinator has it, even under an id that ACLs hide
 * @param written all partitions that its coordinator lists for it; empty if there is none
 */
public record TransactionFacts(
        TopicPartition partition,
        long producerId,
        long startOffset,
        @Nullable String id,
        long ageMs,
        long timeoutMs,
        boolean orphaned,
        Set<TopicPartition> written) {

    public TransactionFacts(
            TopicPartition partition,
            long producerId,
            long startOffset,
            @Nullable String id,
            long ageMs,
            long timeoutMs) {
        this(partition, producerId, startOffset, id, ageMs, timeoutMs, false, Set.of(partition));
    }
}
