package io.odradek.controller.image.event;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Derives the events of changed partitions: leader, ISR, ELR, reassignment and log directories. */
final class PartitionEvents {
    private record Key(UUID topicId, int partition) {}

    private final BatchEvents batch;

    /** A batch is atomic, so several records of one partition are one change. */
    private final Set<Key> seen = new HashSet<>();

    PartitionEvents(BatchEvents batch) {
        this.batch = batch;
    }

    /** @param position that of the record in its batch */
    void changed(PartitionChangeRecord record, int position) {
        UUID topicId = Uuids.fromProto(record.getTopicId());
        @Nullable TopicImage topic = batch.after().topics().get(topicId);
        @Nullable PartitionImage now = topic == null ? null : topic.partition(record.getPartition());
        @Nullable
        PartitionImage old =
                batch.before().partition(topicId, record.getPartition()).orElse(null);
        if (topic != null && now != null && old != null && seen.add(new Key(topicId, now.partition()))) {
            PartitionCauses causes = new PartitionCauses(
                    batch.causes(), position, old, now, batch.after().mirrors().readOnly(topicId) != null);
            new Change(HistorySubject.topic(topic.name()), old, now, causes).derive();
        }
    }

    static String leader(int id) {
        return id == NO_LEADER ? "none" : Integer.toString(id);
    }

    private final class Change {
        private final HistorySubject subject;
        private final PartitionImage old;
        private final PartitionImage now;
        private final PartitionCauses causes;

        Change(HistorySubject subject, PartitionImage old, PartitionImage now, PartitionCauses causes) {
            this.subject = subject;
            this.old = old;
            this.now = now;
            this.causes = causes;
        }

        void derive() {
            reassignment();
            leadership();
            members(EventKind.ISR_CHANGED, old.isr(), now.isr());
            members(EventKind.ELR_CHANGED, old.eligibleLeaderReplicas(), now.eligibleLeaderReplicas());
            if (!old.directories().equals(now.directories())) {
                now.replicas().forEach(this::directory);
            }
        }

        private void leadership() {
            if (old.leader() != now.leader()) {
                List<Integer> leaders = new ArrayList<>(List.of(old.leader(), now.leader()));
                leaders.removeIf(id -> id == NO_LEADER);
                add(EventKind.LEADER_CHANGED, causes.ofLeader(), leader(old.leader()), leader(now.leader()), leaders);
            } else if (old.leaderEpoch() != now.leaderEpoch()) {
                add(
                        EventKind.LEADER_EPOCH_BUMPED,
                        causes.ofLeaderEpoch(),
                        Integer.toString(old.leaderEpoch()),
                        Integer.toString(now.leaderEpoch()),
                        now.leader() == NO_LEADER ? List.of() : List.of(now.leader()));
            }
        }

        private void members(EventKind kind, List<Integer> from, List<Integer> to) {
            if (!from.equals(to)) {
                add(kind, causes.ofIsr(), from.toString(), to.toString(), difference(from, to));
            }
        }

        private void reassignment() {
            List<Integer> oldTarget = without(old.replicas(), old.removingReplicas());
            List<Integer> source = without(old.replicas(), old.addingReplicas());
            if (isReassigning(now)) {
                List<Integer> target = without(now.replicas(), now.removingReplicas());
                if (!isReassigning(old) || !target.equals(oldTarget)) {
                    replicas(EventKind.REASSIGNMENT_STARTED, source, target);
                }
            } else if (isReassigning(old) && isSameSet(now.replicas(), source)) {
                replicas(EventKind.REASSIGNMENT_CANCELLED, oldTarget, now.replicas());
            } else if (isReassigning(old) || !old.replicas().equals(now.replicas())) {
                replicas(EventKind.REASSIGNMENT_COMPLETED, source, now.replicas());
            }
        }

        private void replicas(EventKind kind, List<Integer> from, List<Integer> to) {
            add(kind, causes.ofReassignment(), from.toString(), to.toString(), difference(from, to));
        }

        /** The first assignment of a directory is part of the replica's creation. */
        private void directory(int brokerId) {
            UUID from = old.directory(brokerId);
            UUID to = now.directory(brokerId);
            if (!from.equals(PartitionImage.UNASSIGNED) && !from.equals(to)) {
                add(
                        EventKind.REPLICA_DIR_CHANGED,
                        batch.causes().general(),
                        KafkaUuid.print(from),
                        KafkaUuid.print(to) + " on broker " + brokerId,
                        List.of(brokerId));
            }
        }

        private void add(EventKind kind, Cause cause, String from, String to, List<Integer> brokers) {
            batch.add(batch.event(kind, subject, cause)
                    .partition(now.partition())
                    .leaderEpoch(now.leaderEpoch())
                    .change(from, to)
                    .brokers(brokers));
        }
    }

    private static boolean isReassigning(PartitionImage partition) {
        return !partition.addingReplicas().isEmpty()
                || !partition.removingReplicas().isEmpty();
    }

    private static boolean isSameSet(List<Integer> one, List<Integer> other) {
        return one.size() == other.size() && one.containsAll(other);
    }

    /** The brokers that are in only one of the lists. */
    private static List<Integer> difference(List<Integer> one, List<Integer> other) {
        List<Integer> all = without(one, other);
        all.addAll(without(other, one));
        return all;
    }

    private static List<Integer> without(List<Integer> brokers, List<Integer> removed) {
        List<Integer> rest = new ArrayList<>(brokers);
        rest.removeAll(removed);
        return rest;
    }
}
