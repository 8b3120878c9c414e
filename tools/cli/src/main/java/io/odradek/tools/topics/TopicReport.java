package io.odradek.tools.topics;

import java.util.Set;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * The filters of {@code kafka-topics --describe}: all topics, only topics with config overrides, or only partitions
 * that are under-replicated, at or under min ISR, or unavailable.
 */
record TopicReport(
        boolean onlyOverridden, boolean underReplicated, boolean underMinIsr, boolean atMinIsr, boolean unavailable) {

    /** Whether a partition filter is set, in which case no topic lines are printed. */
    boolean filtersPartitions() {
        return underReplicated || underMinIsr || atMinIsr || unavailable;
    }

    /**
     * Whether the partition is shown.
     *
     * @param minIsr the topic's {@code min.insync.replicas}
     * @param liveBrokers the brokers that are up
     */
    boolean shows(
            TopicPartitionInfo info, @Nullable PartitionReassignment moving, int minIsr, Set<Integer> liveBrokers) {
        if (!filtersPartitions()) {
            return true;
        }
        int isr = info.isr().size();
        boolean led =
                TopicText.hasLeader(info) && liveBrokers.contains(info.leader().id());
        return (underReplicated && isr < TopicText.replicationFactor(info, moving))
                || (underMinIsr && isr < minIsr)
                || (atMinIsr && isr == minIsr)
                || (unavailable && !led);
    }
}
