package io.odradek.controller.state.replica;

import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.Optional;
import java.util.UUID;

/** The changes that a mirror makes to a partition. */
public final class MirrorEdits {
    private MirrorEdits() {}

    /** Lets the leader give up committed records in its next epoch. Empty if it is about to lose its leadership. */
    public static Optional<MetadataRecord> rewind(
            CommandContext context, TopicImage topic, PartitionImage partition, long offset) {
        if (!context.isActive(partition.leader(), partition.directory(partition.leader()))) {
            return Optional.empty();
        }
        return new PartitionEdit(
                        context,
                        topic.id(),
                        partition,
                        context.configs().replicationRules(topic.name()),
                        context::isActive)
                .rewind(offset)
                .record();
    }

    /**
     * A change record can only add one to the leader epoch, so this restates the partition, which every release can replay.
     *
     * @param created whether the same batch creates the partition
     */
    public static MetadataRecord setLeaderEpoch(
            UUID topicId, PartitionImage partition, int leaderEpoch, boolean created) {
        MetadataRecord.Builder record = ImageRecords.partition(topicId, partition).toBuilder();
        record.getPartitionBuilder()
                .setLeaderEpoch(leaderEpoch)
                .setPartitionEpoch(partition.partitionEpoch() + (created ? 0 : 1));
        return record.build();
    }
}
