package io.odradek.controller.state;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.log.partition.LogCondition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Acts on {@link ReplicaReport}s: elects missing leaders, and takes damaged replicas out of service. */
final class ReplicaRecovery {
    private ReplicaRecovery() {}

    static Decision<Boolean> decide(View view) {
        return decide(view, view.sessions().reported().takeDue(view.image(), view.nowMs()));
    }

    private static Decision<Boolean> decide(View view, List<TopicPartition> due) {
        Edits edits = new Edits(view, view::isActive);
        Batch batch = new Batch(view);
        int next = 0;
        while (next < due.size() && !batch.full()) {
            TopicPartition tp = due.get(next++);
            edit(view, tp, edits.of(tp)).record().ifPresent(batch::add);
        }
        List<TopicPartition> rest = due.subList(next, due.size());
        return rest.isEmpty()
                ? Decision.of(batch.records(), true)
                : Decision.first(batch.records(), true, later -> decide(later, rest));
    }

    private static PartitionEdit edit(View view, TopicPartition tp, PartitionEdit edit) {
        PartitionImage partition = BrokerLife.partition(view, tp);
        if (partition.leader() == PartitionImage.NO_LEADER) {
            return edit;
        }
        Set<Integer> damaged = new HashSet<>();
        List<Integer> holders = Stream.concat(partition.isr().stream(), partition.eligibleLeaderReplicas().stream())
                .filter(id -> view.isActive(id, partition.directory(id)))
                .toList();
        for (var entry : view.sessions()
                .reported()
                .current(view.image(), tp.topicId(), partition)
                .entrySet()) {
            ReplicaReport report = entry.getValue().report();
            if (report.condition().isAtLeast(LogCondition.CORRUPT)) {
                damaged.add(entry.getKey());
            } else if (report.leaderLacksCommitted() && holders.contains(entry.getKey())) {
                // The leader cannot have committed anything without this replica, so there is still one history.
                return edit.isr(List.of(entry.getKey())).distrust(Set.of(partition.leader()), Set.of());
            }
        }
        if (damaged.isEmpty() || damaged.containsAll(holders)) {
            return edit;
        }
        // The new leader epoch voids the progress that the leader remembers: the damaged replicas are about to be
        // emptied.
        return edit.isr(partition.isr().stream()
                        .filter(id -> !damaged.contains(id))
                        .toList())
                .bumpLeaderEpoch();
    }
}
