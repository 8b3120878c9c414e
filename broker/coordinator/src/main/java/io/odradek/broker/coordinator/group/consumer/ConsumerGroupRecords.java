package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.wire.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.ConsumerGroupCurrentMemberAssignmentValue;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataKey;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ConsumerGroupMetadataKey;
import io.odradek.wire.coordinator.ConsumerGroupMetadataValue;
import io.odradek.wire.coordinator.ConsumerGroupPartitionMetadataKey;
import io.odradek.wire.coordinator.ConsumerGroupRegularExpressionKey;
import io.odradek.wire.coordinator.ConsumerGroupRegularExpressionValue;
import io.odradek.wire.coordinator.ConsumerGroupTargetAssignmentMemberKey;
import io.odradek.wire.coordinator.ConsumerGroupTargetAssignmentMemberValue;
import io.odradek.wire.coordinator.ConsumerGroupTargetAssignmentMetadataKey;
import io.odradek.wire.coordinator.ConsumerGroupTargetAssignmentMetadataValue;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds and reads the {@code __consumer_offsets} records of consumer groups, all of which have version 0. */
final class ConsumerGroupRecords {
    private static final int VERSION = 0;

    private ConsumerGroupRecords() {}

    static CoordinatorRecord epoch(String groupId, int epoch, long metadataHash) {
        return CoordinatorRecord.of(
                new ConsumerGroupMetadataKey(groupId), new ConsumerGroupMetadataValue(epoch, metadataHash), VERSION);
    }

    static CoordinatorRecord member(String groupId, String memberId, ConsumerGroupMemberMetadataValue metadata) {
        return CoordinatorRecord.of(new ConsumerGroupMemberMetadataKey(groupId, memberId), metadata, VERSION);
    }

    static CoordinatorRecord regex(String groupId, String regex, List<String> topics, long imageOffset, long wallMs) {
        return CoordinatorRecord.of(
                new ConsumerGroupRegularExpressionKey(groupId, regex),
                new ConsumerGroupRegularExpressionValue(topics, imageOffset, wallMs),
                VERSION);
    }

    static CoordinatorRecord regexTombstone(String groupId, String regex) {
        return CoordinatorRecord.tombstone(new ConsumerGroupRegularExpressionKey(groupId, regex));
    }

    static CoordinatorRecord partitionMetadataTombstone(String groupId) {
        return CoordinatorRecord.tombstone(new ConsumerGroupPartitionMetadataKey(groupId));
    }

    static CoordinatorRecord assignmentEpoch(String groupId, int epoch, long wallMs) {
        return CoordinatorRecord.of(
                new ConsumerGroupTargetAssignmentMetadataKey(groupId),
                new ConsumerGroupTargetAssignmentMetadataValue(epoch, wallMs),
                VERSION);
    }

    static CoordinatorRecord target(String groupId, String memberId, PartitionSet target) {
        List<ConsumerGroupTargetAssignmentMemberValue.TopicPartition> topics = new ArrayList<>();
        for (UUID topic : target.topics()) {
            topics.add(new ConsumerGroupTargetAssignmentMemberValue.TopicPartition(topic, target.partitions(topic)));
        }
        return CoordinatorRecord.of(
                new ConsumerGroupTargetAssignmentMemberKey(groupId, memberId),
                new ConsumerGroupTargetAssignmentMemberValue(topics),
                VERSION);
    }

    static PartitionSet target(ConsumerGroupTargetAssignmentMemberValue value) {
        PartitionSet.Builder target = PartitionSet.builder();
        for (var topic : value.topicPartitions()) {
            target.addAll(topic.topicId(), topic.partitions());
        }
        return target.build();
    }

    static CoordinatorRecord current(String groupId, String memberId, ConsumerCurrentAssignment current) {
        return CoordinatorRecord.of(
                new ConsumerGroupCurrentMemberAssignmentKey(groupId, memberId),
                new ConsumerGroupCurrentMemberAssignmentValue(
                        current.epoch(),
                        current.previousEpoch(),
                        current.state().code(),
                        currentPartitions(current.assigned(), current.assignmentEpochs()),
                        currentPartitions(current.revoking(), current.assignmentEpochs())),
                VERSION);
    }

    static ConsumerCurrentAssignment current(ConsumerGroupCurrentMemberAssignmentValue value) {
        return new ConsumerCurrentAssignment(
                value.memberEpoch(),
                value.previousMemberEpoch(),
                MemberState.ofCode(value.state()),
                currentPartitions(value.assignedPartitions()),
                currentPartitions(value.partitionsPendingRevocation()),
                assignmentEpochs(value));
    }

    /** Brokers before Apache Kafka 4.3 did not store assignment epochs; the member epoch is used instead. */
    private static AssignmentEpochs assignmentEpochs(ConsumerGroupCurrentMemberAssignmentValue value) {
        SortedMap<Integer, PartitionSet.Builder> byEpoch = new TreeMap<>();
        for (var topics : List.of(value.assignedPartitions(), value.partitionsPendingRevocation())) {
            for (var topic : topics) {
                @Nullable List<Integer> epochs = topic.assignmentEpochs();
                for (int i = 0; i < topic.partitions().size(); i++) {
                    int epoch = epochs == null || i >= epochs.size() ? Math.max(0, value.memberEpoch()) : epochs.get(i);
                    byEpoch.computeIfAbsent(epoch, _ -> PartitionSet.builder())
                            .add(topic.topicId(), topic.partitions().get(i));
                }
            }
        }
        SortedMap<Integer, PartitionSet> built = new TreeMap<>();
        byEpoch.forEach((epoch, partitions) -> built.put(epoch, partitions.build()));
        return new AssignmentEpochs(built);
    }

    private static List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> currentPartitions(
            PartitionSet partitions, AssignmentEpochs since) {
        List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> topics = new ArrayList<>();
        for (UUID topic : partitions.topics()) {
            List<Integer> numbers = partitions.partitions(topic);
            topics.add(new ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions(
                    topic,
                    numbers,
                    numbers.stream().map(number -> since.of(topic, number)).toList()));
        }
        return topics;
    }

    private static PartitionSet currentPartitions(
            List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> topics) {
        PartitionSet.Builder partitions = PartitionSet.builder();
        for (var topic : topics) {
            partitions.addAll(topic.topicId(), topic.partitions());
        }
        return partitions.build();
    }

    /** Ordered so that no record outlives one that it refers to. */
    static List<CoordinatorRecord> memberTombstones(String groupId, String memberId) {
        return List.of(
                CoordinatorRecord.tombstone(new ConsumerGroupCurrentMemberAssignmentKey(groupId, memberId)),
                CoordinatorRecord.tombstone(new ConsumerGroupTargetAssignmentMemberKey(groupId, memberId)),
                CoordinatorRecord.tombstone(new ConsumerGroupMemberMetadataKey(groupId, memberId)));
    }

    static List<CoordinatorRecord> tombstones(ConsumerGroup group) {
        String groupId = group.groupId();
        List<CoordinatorRecord> all = new ArrayList<>();
        for (ConsumerGroupMember member : group.members()) {
            all.addAll(memberTombstones(groupId, member.id()));
        }
        for (String regex : group.subscriptions().resolvedExpressions()) {
            all.add(regexTombstone(groupId, regex));
        }
        if (group.hasPartitionMetadata()) {
            all.add(partitionMetadataTombstone(groupId));
        }
        all.add(CoordinatorRecord.tombstone(new ConsumerGroupTargetAssignmentMetadataKey(groupId)));
        all.add(CoordinatorRecord.tombstone(new ConsumerGroupMetadataKey(groupId)));
        return all;
    }
}
