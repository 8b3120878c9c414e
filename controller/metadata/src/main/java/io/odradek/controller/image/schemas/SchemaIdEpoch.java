package io.odradek.controller.image.schemas;

import io.odradek.config.TopicKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.List;
import java.util.Optional;

/**
 * A number that rises whenever {@link SchemasTopic} may have lost records, and with them ids that are in use. The
 * registry then continues in a new range of ids. The topic cannot hold this number, so the controller counts the losses.
 * A restore or quorum recovery may roll that count back, and therefore adds more.
 */
public final class SchemaIdEpoch {

    private static final int EPOCHS_PER_GENERATION = 10;

    private SchemaIdEpoch() {}

    public static int of(ClusterImage image) {
        return RecoveryGeneration.ofOffset(image.offset()) * EPOCHS_PER_GENERATION + image.schemaLosses();
    }

    /**
     * The record to commit with {@code batch} if that deletes the topic, elects a replica that may lack records, or
     * changes a cleanup policy under which retention may have deleted some.
     */
    public static Optional<MetadataRecord> onBatch(ClusterImage before, List<MetadataRecord> batch) {
        return before.topic(SchemasTopic.NAME)
                .map(topic -> Uuids.toProto(topic.id()))
                .filter(id ->
                        batch.stream().anyMatch(record -> mayLoseRecords(record, id) || endsRetention(before, record)))
                .map(_ -> ImageRecords.schemaLosses(before.schemaLosses() + 1));
    }

    private static boolean endsRetention(ClusterImage before, MetadataRecord record) {
        ConfigResource topic = ConfigResource.topic(SchemasTopic.NAME);
        return record.getConfig().getKey().equals(TopicKeys.CLEANUP_POLICY.name())
                && ConfigResource.of(record.getConfig()).filter(topic::equals).isPresent()
                && !SchemasTopic.isOnlyCompacted(before.configsOf(topic));
    }

    private static boolean mayLoseRecords(MetadataRecord record, Uuid topicId) {
        PartitionChangeRecord change = record.getPartitionChange();
        return record.getRemoveTopic().getTopicId().equals(topicId)
                || (change.getTopicId().equals(topicId)
                        && (change.getLeaderRecoveryState() != 0 || change.getUnverifiedElection()));
    }
}
