package io.odradek.sim.mixed.model;

import java.util.List;

/** Decides when compaction and retention may remove a record. */
final class RemovalRules {
    private final ClusterModel model;

    RemovalRules(ClusterModel model) {
        this.model = model;
    }

    /** Compaction removes aborted records, expired tombstones, and records replaced by a readable one. */
    boolean mayBeCompacted(PartitionModel partition, long offset, SentRecord record, long atMs) {
        List<TopicPolicy> compacting = partition.topic.policies.onAnyBroker(record.sentMs(), atMs).stream()
                .filter(policy ->
                        policy.compacts() && model.mayHaveElapsed(record.sentMs(), policy.compactionLagMs(), atMs))
                .toList();
        if (compacting.isEmpty()) {
            return false;
        }
        if (!record.transaction().isCommitted()) {
            return true;
        }
        if (record.tombstone()
                && compacting.stream()
                        .anyMatch(policy -> mayBeDueFor(policy.deleteRetentionMs(), partition, record, atMs))) {
            return true;
        }
        return model.sentWithKey(record.key()).stream()
                .anyMatch(newer -> newer.sentMs() <= atMs
                        && partition.mayHaveAfter(offset, newer)
                        && newer.transaction().mayBeCommittedAt(atMs)
                        && mayBeDueFor(0, partition, newer, atMs));
    }

    /** {@code retention.ms} counts from the due time. The model has no sizes, so {@code retention.bytes} allows any removal. */
    boolean mayHaveExpired(PartitionModel partition, SentRecord record, long atMs) {
        return partition.topic.policies.onAnyBroker(record.sentMs(), atMs).stream()
                .filter(TopicPolicy::deletes)
                .anyMatch(policy -> policy.retentionBytes() >= 0
                        || (policy.retentionMs() >= 0
                                && mayBeDueFor(policy.retentionMs(), partition, record, atMs)
                                && model.mayHaveElapsed(0, record.deliveryMs() + policy.retentionMs(), atMs)));
    }

    /** {@code remote.log.delete.on.disable} loses uploaded records. */
    boolean mayBeDiscarded(PartitionModel partition, long offset, SentRecord record, long atMs) {
        return offset < partition.uploadedEnd
                && partition.topic.policies.onAnyBroker(record.sentMs(), atMs).stream()
                        .anyMatch(TopicPolicy::discardsRemoteLog);
    }

    private boolean mayBeDueFor(long durationMs, PartitionModel partition, SentRecord record, long atMs) {
        return model.mayHaveElapsed(record.sentMs(), partition.topic.delayMs(record, atMs) + durationMs, atMs);
    }
}
