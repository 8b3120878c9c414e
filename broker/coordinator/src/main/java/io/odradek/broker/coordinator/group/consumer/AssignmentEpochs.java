package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The epoch at which a member was assigned each of its partitions (KIP-1251). A commit with that epoch or a later one
 * cannot come from a previous owner of the partition. Immutable.
 */
record AssignmentEpochs(SortedMap<Integer, PartitionSet> byEpoch) {
    static final AssignmentEpochs NONE = new AssignmentEpochs(new TreeMap<>());

    /** The epochs once the member owns {@code held}: partitions that are new to it get {@code epoch}. */
    AssignmentEpochs holding(PartitionSet held, int epoch) {
        SortedMap<Integer, PartitionSet> next = new TreeMap<>();
        PartitionSet fresh = held;
        for (Map.Entry<Integer, PartitionSet> since : byEpoch.entrySet()) {
            PartitionSet kept = since.getValue().and(held);
            if (!kept.isEmpty()) {
                next.put(since.getKey(), kept);
                fresh = fresh.minus(kept);
            }
        }
        if (!fresh.isEmpty()) {
            next.merge(epoch, fresh, PartitionSet::plus);
        }
        return new AssignmentEpochs(next);
    }

    /** Returns {@link Integer#MAX_VALUE} for a partition that the member does not own. */
    int of(UUID topic, int partition) {
        for (Map.Entry<Integer, PartitionSet> since : byEpoch.entrySet()) {
            if (since.getValue().contains(topic, partition)) {
                return since.getKey();
            }
        }
        return Integer.MAX_VALUE;
    }
}
