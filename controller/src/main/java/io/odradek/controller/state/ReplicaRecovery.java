package io.odradek.controller.state;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.log.partition.LogCondition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Acts on {@link ReplicaReport}s: elects missing leaders, and removes corrupt replicas from the ISR. */
final class ReplicaRecovery {
    private ReplicaRecovery() {}

    static Decision<Boolean> decide(CommandContext context) {
        return decide(context, context.sessions().reported().takeDue(context.image(), context.nowMs()));
    }

    private static Decision<Boolean> decide(CommandContext context, List<TopicPartition> due) {
        PartitionEditFactory partitionEditFactory = new PartitionEditFactory(context, context::isActive);
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        int next = 0;
        while (next < due.size() && !metadataBatchBuilder.full()) {
            TopicPartition tp = due.get(next++);
            edit(context, tp, partitionEditFactory.of(tp)).record().ifPresent(metadataBatchBuilder::add);
        }
        List<TopicPartition> remaining = due.subList(next, due.size());
        return remaining.isEmpty()
                ? Decision.of(metadataBatchBuilder.records(), true)
                : Decision.partial(metadataBatchBuilder.records(), true, later -> decide(later, remaining));
    }

    private static PartitionEdit edit(CommandContext context, TopicPartition tp, PartitionEdit edit) {
        PartitionImage partition = BrokerStateChanges.partition(context, tp);
        if (partition.leader() == PartitionImage.NO_LEADER) {
            return edit;
        }
        Set<Integer> damaged = new HashSet<>();
        List<Integer> holders = Stream.concat(partition.isr().stream(), partition.eligibleLeaderReplicas().stream())
                .filter(id -> context.isActive(id, partition.directory(id)))
                .toList();
        for (var entry : context.sessions()
                .reported()
                .current(context.image(), tp.topicId(), partition)
                .entrySet()) {
            ReplicaReport report = entry.getValue().report();
            if (report.condition().isAtLeast(LogCondition.CORRUPT)) {
                damaged.add(entry.getKey());
            } else if (report.leaderLacksCommitted() && holders.contains(entry.getKey())) {
                // The leader cannot have committed anything without this replica, so the committed logs have not
                // diverged.
                return edit.isr(List.of(entry.getKey())).markDataLoss(Set.of(partition.leader()), Set.of());
            }
        }
        if (damaged.isEmpty() || damaged.containsAll(holders)) {
            return edit;
        }
        // The new leader epoch resets the follower progress that the leader tracks: the corrupt replicas are about to
        // be emptied.
        return edit.isr(partition.isr().stream()
                        .filter(id -> !damaged.contains(id))
                        .toList())
                .bumpLeaderEpoch();
    }
}
