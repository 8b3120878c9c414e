package io.odradek.tools.recovery.plan;

import io.odradek.wire.control.metadata.DeletedTopicRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.DeletedTopicEntry;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.NumberEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The deleted topics that can still be restored. */
final class RetainedTopics {
    private final DirectoryEvidence evidence;
    private final Map<Uuid, DeletedTopicRecord> topics = new LinkedHashMap<>();

    private final Set<Uuid> restored = new HashSet<>();

    RetainedTopics(BaseMetadata base, DirectoryEvidence evidence) {
        this.evidence = evidence;
        for (MetadataRecord record : base.records()) {
            DeletedTopicEntry entry = record.getDeletedTopic();
            if (entry.hasDeletion()) {
                topics.put(entry.getTopicId(), entry.getDeletion().getValue());
            } else if (entry.hasRestoredMs()) {
                restored.add(entry.getTopicId());
            }
        }
    }

    boolean contains(Uuid topicId) {
        return topics.containsKey(topicId);
    }

    /** Whether the metadata has it as deleted, and not as restored. */
    boolean isRestorable(Uuid topicId) {
        return contains(topicId) && !restored.contains(topicId);
    }

    /** Whether it has had a leader since the deletion that the metadata records, so that it was restored later. */
    boolean wasRestored(RecoveredTopic topic) {
        @Nullable DeletedTopicRecord deleted = topics.get(topic.id());
        return deleted != null
                && topic.live().stream().anyMatch(replica -> {
                    int index = replica.log().getPartition();
                    return index < deleted.getPartitionsCount()
                            && replica.lastEpoch()
                                    > deleted.getPartitions(index).getLeaderEpoch();
                });
    }

    /** Gives the replicas of a retained topic the new ids of their directories. Returns other records unchanged. */
    MetadataRecord withNewDirectories(MetadataRecord record) {
        if (!record.getDeletedTopic().hasDeletion()) {
            return record;
        }
        MetadataRecord.Builder changed = record.toBuilder();
        DeletedTopicRecord.Builder topic =
                changed.getDeletedTopicBuilder().getDeletionBuilder().getValueBuilder();
        for (PartitionRecord.Builder partition : topic.getPartitionsBuilderList()) {
            for (int index = 0; index < partition.getDirectoriesCount(); index++) {
                partition.setDirectories(
                        index, evidence.newId(partition.getReplicas(index), partition.getDirectories(index)));
            }
        }
        return changed.build();
    }

    /** Marks the retained topics that the recovery adopts as restored, so that they are not purged. */
    List<MetadataRecord> restore(List<RecoveredTopic> recovered) {
        List<MetadataRecord> records = new ArrayList<>();
        for (RecoveredTopic topic : recovered) {
            @Nullable DeletedTopicRecord deleted = topics.get(topic.id());
            if (deleted != null && topic.partitions().isEmpty()) {
                records.add(MetadataRecord.newBuilder()
                        .setDeletedTopic(DeletedTopicEntry.newBuilder()
                                .setTopicId(topic.id())
                                .setRestoredMs(NumberEntry.newBuilder().setValue(deleted.getDeletedMs())))
                        .build());
            }
        }
        return records;
    }
}
