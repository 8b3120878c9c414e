package io.odradek.controller.image.event;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.RemoveTopicRecord;
import io.odradek.wire.control.metadata.TopicRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Derives the events of created and deleted topics, and of new partitions. */
record TopicEvents(BatchEvents batch) {

    void created(TopicRecord record) {
        UUID id = Uuids.fromProto(record.getTopicId());
        @Nullable TopicImage topic = batch.after().topics().get(id);
        if (topic != null) {
            Optional<DeletedTopic> deleted = batch.before().deletedTopics().retained(id);
            EventKind kind = deleted.isPresent() ? EventKind.TOPIC_RESTORED : EventKind.TOPIC_CREATED;
            batch.add(batch.event(kind, HistorySubject.topic(topic.name()))
                    .change(deleted.map(DeletedTopic::name).orElse(""), describe(topic)));
        }
    }

    void deleted(RemoveTopicRecord record) {
        UUID id = Uuids.fromProto(record.getTopicId());
        @Nullable TopicImage topic = batch.before().topics().get(id);
        if (topic != null) {
            String outcome = batch.after()
                    .deletedTopics()
                    .retained(id)
                    .map(retained -> "restorable until " + Instant.ofEpochMilli(retained.expiresMs()))
                    .orElse("not restorable");
            batch.add(batch.event(EventKind.TOPIC_DELETED, HistorySubject.topic(topic.name()))
                    .change(describe(topic), outcome));
        }
    }

    void partitionCreated(PartitionRecord record) {
        UUID topicId = Uuids.fromProto(record.getTopicId());
        @Nullable TopicImage old = batch.before().topics().get(topicId);
        @Nullable TopicImage topic = batch.after().topics().get(topicId);
        // A mirror restates a partition to raise its leader epoch.
        if (topic == null
                || (old != null && record.getPartition() < old.partitions().size())) {
            return;
        }
        HistorySubject subject = HistorySubject.topic(topic.name());
        if (old != null && record.getPartition() == old.partitions().size()) {
            batch.add(batch.event(EventKind.PARTITIONS_ADDED, subject)
                    .change(
                            Integer.toString(old.partitions().size()),
                            Integer.toString(topic.partitions().size())));
        }
        String state = "replicas " + record.getReplicasList() + ", ISR " + record.getIsrList() + ", leader "
                + PartitionEvents.leader(record.getLeader());
        batch.add(batch.event(EventKind.PARTITION_CREATED, subject)
                .partition(record.getPartition())
                .leaderEpoch(record.getLeaderEpoch())
                .change("", state)
                .brokers(record.getReplicasList()));
    }

    private static String describe(TopicImage topic) {
        int partitions = topic.partitions().size();
        int replicas =
                partitions == 0 ? 0 : topic.partitions().getFirst().replicas().size();
        return "id " + KafkaUuid.print(topic.id()) + ", " + partitions
                + (partitions == 1 ? " partition" : " partitions") + ", replication factor " + replicas;
    }
}
