package io.odradek.tools.transfer.plan;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.id.ReservedTopics;
import io.odradek.log.partition.CheckpointFile.Partition;
import io.odradek.wire.control.inventory.StoredRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.coordinator.CoordinatorKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataKey;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataValue;
import io.odradek.wire.coordinator.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import io.odradek.wire.coordinator.ShareSnapshotKey;
import io.odradek.wire.coordinator.ShareSnapshotValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Computes the records that an export appends to the coordinators' logs. Share groups are stored in Apache Kafka's
 * formats, but Apache Kafka has stricter expectations:
 *
 * <ul>
 *   <li>Every partition that a group lists has a state. In Odradek, the first fetch creates it.
 *   <li>A state epoch is not above its group's epoch, or a reset is fenced. Only a tombstone lowers it.
 *   <li>Of overlapping updates, the higher delivery count wins. In Odradek, finished records do not keep their
 *       count.
 * </ul>
 * So each share partition gets a tombstone and a new snapshot. Pure: every node computes the same records.
 */
public final class ShareGroupExport {

    private static final long NO_START_OFFSET = -1;

    private final Map<Partition, List<CoordinatorRecord>> appended = new HashMap<>();
    private final Set<CoordinatorKey> withState = new HashSet<>();
    private final Map<UUID, String> topics = new HashMap<>();
    private final int statePartitions;

    /** @param stored the share records of each partition's best replica, in the order of the metadata */
    ShareGroupExport(SequencedMap<Partition, List<StoredRecord>> stored, List<MetadataRecord> metadata) {
        metadata.stream()
                .filter(MetadataRecord::hasTopic)
                .map(MetadataRecord::getTopic)
                .forEach(topic -> topics.put(MetadataRecordFactory.id(topic.getTopicId()), topic.getName()));
        statePartitions = (int) metadata.stream()
                .filter(record -> record.hasPartition()
                        && ReservedTopics.SHARES.equals(topics.get(
                                MetadataRecordFactory.id(record.getPartition().getTopicId()))))
                .count();
        each(stored, ReservedTopics.SHARES, CoordinatorRecord::readShare, this::replaceState);
        each(stored, ReservedTopics.GROUPS, CoordinatorRecord::readGroup, this::completeGroup);
    }

    private static void each(
            Map<Partition, List<StoredRecord>> stored,
            String topic,
            BiFunction<ByteBuffer, ByteBuffer, Optional<CoordinatorRecord>> reader,
            BiConsumer<Partition, CoordinatorRecord> action) {
        stored.forEach((at, records) -> {
            if (at.topic().equals(topic)) {
                for (StoredRecord record : records) {
                    action.accept(
                            at,
                            reader.apply(
                                            record.getKey().asReadOnlyByteBuffer(),
                                            record.getValue().asReadOnlyByteBuffer())
                                    .orElseThrow());
                }
            }
        });
    }

    private void replaceState(Partition at, CoordinatorRecord snapshot) {
        withState.add(snapshot.key());
        append(at, CoordinatorRecord.tombstone(snapshot.key()));
        append(at, snapshot);
    }

    private void completeGroup(Partition at, CoordinatorRecord record) {
        if (record.key() instanceof ShareGroupStatePartitionMetadataKey(String group)
                && record.value() instanceof ShareGroupStatePartitionMetadataValue listed) {
            Map<UUID, TopicPartitionsInfo> initialized = new LinkedHashMap<>();
            // Without the state topic nothing was ever fetched, and Apache Kafka initializes all partitions itself.
            Stream.concat(listed.initializedTopics().stream(), listed.initializingTopics().stream())
                    .filter(topic -> statePartitions > 0 && topics.containsKey(topic.topicId()))
                    .forEach(topic -> {
                        boolean added = initialized.containsKey(topic.topicId());
                        topic.partitions()
                                .forEach(index ->
                                        createIfAbsent(group, topic.topicId(), index, added ? 0 : NO_START_OFFSET));
                        initialized.merge(topic.topicId(), topic, ShareGroupExport::union);
                    });
            append(
                    at,
                    CoordinatorRecord.of(
                            record.key(),
                            new ShareGroupStatePartitionMetadataValue(
                                    List.of(), List.copyOf(initialized.values()), List.of()),
                            0));
        }
    }

    private static TopicPartitionsInfo union(TopicPartitionsInfo one, TopicPartitionsInfo other) {
        return new TopicPartitionsInfo(
                one.topicId(),
                one.topicName(),
                Stream.concat(one.partitions().stream(), other.partitions().stream())
                        .distinct()
                        .toList());
    }

    private void createIfAbsent(String group, UUID topic, int partition, long startOffset) {
        var key = new ShareSnapshotKey(group, topic, partition);
        if (!withState.contains(key)) {
            int hash = (group + ":" + KafkaUuid.print(topic) + ":" + partition).hashCode();
            var coordinator = new Partition(
                    ReservedTopics.SHARES, (hash == Integer.MIN_VALUE ? 0 : Math.abs(hash)) % statePartitions);
            int finished = startOffset == NO_START_OFFSET ? -1 : 0;
            replaceState(
                    coordinator,
                    CoordinatorRecord.of(
                            key, new ShareSnapshotValue(0, 0, 0, startOffset, finished, 0, 0, List.of()), 0));
        }
    }

    private void append(Partition at, CoordinatorRecord record) {
        appended.computeIfAbsent(at, _ -> new ArrayList<>()).add(record);
    }

    public boolean isEmpty() {
        return appended.isEmpty();
    }

    /** The records to append to every complete replica of the partition. */
    public List<CoordinatorRecord> recordsFor(Partition at) {
        return appended.getOrDefault(at, List.of());
    }
}
