package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.StreamsGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.StreamsGroupCurrentMemberAssignmentValue;
import io.odradek.wire.coordinator.StreamsGroupCurrentMemberAssignmentValue.TaskIds;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataKey;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataValue;
import io.odradek.wire.coordinator.StreamsGroupMetadataKey;
import io.odradek.wire.coordinator.StreamsGroupMetadataValue;
import io.odradek.wire.coordinator.StreamsGroupTargetAssignmentMemberKey;
import io.odradek.wire.coordinator.StreamsGroupTargetAssignmentMemberValue;
import io.odradek.wire.coordinator.StreamsGroupTargetAssignmentMetadataKey;
import io.odradek.wire.coordinator.StreamsGroupTargetAssignmentMetadataValue;
import io.odradek.wire.coordinator.StreamsGroupTopologyKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Converts streams groups to and from Apache Kafka's {@code __consumer_offsets} records. */
final class StreamsRecords {
    private static final byte STABLE = 1;
    private static final byte UNREVOKED_TASKS = 2;
    private static final byte UNRELEASED_TASKS = 3;

    private StreamsRecords() {}

    static CoordinatorRecord metadata(String groupId, StreamsGroupMetadataValue value) {
        return CoordinatorRecord.of(new StreamsGroupMetadataKey(groupId), value, 0);
    }

    static CoordinatorRecord topology(String groupId, Topology topology) {
        return CoordinatorRecord.of(new StreamsGroupTopologyKey(groupId), topology.value(), 0);
    }

    static CoordinatorRecord memberMetadata(String groupId, String memberId, StreamsGroupMemberMetadataValue value) {
        return CoordinatorRecord.of(new StreamsGroupMemberMetadataKey(groupId, memberId), value, 0);
    }

    static CoordinatorRecord targetEpoch(String groupId, int epoch, long wallMs) {
        return CoordinatorRecord.of(
                new StreamsGroupTargetAssignmentMetadataKey(groupId),
                new StreamsGroupTargetAssignmentMetadataValue(epoch, wallMs),
                0);
    }

    static CoordinatorRecord target(String groupId, String memberId, TaskAssignment target) {
        var value = new StreamsGroupTargetAssignmentMemberValue(
                target.write(TaskRole.ACTIVE, StreamsGroupTargetAssignmentMemberValue.TaskIds::new),
                target.write(TaskRole.STANDBY, StreamsGroupTargetAssignmentMemberValue.TaskIds::new),
                target.write(TaskRole.WARMUP, StreamsGroupTargetAssignmentMemberValue.TaskIds::new));
        return CoordinatorRecord.of(new StreamsGroupTargetAssignmentMemberKey(groupId, memberId), value, 0);
    }

    static TaskAssignment target(StreamsGroupTargetAssignmentMemberValue value) {
        return TaskAssignment.read(
                value.activeTasks(),
                value.standbyTasks(),
                value.warmupTasks(),
                StreamsGroupTargetAssignmentMemberValue.TaskIds::subtopologyId,
                StreamsGroupTargetAssignmentMemberValue.TaskIds::partitions);
    }

    static CoordinatorRecord current(String groupId, String memberId, StreamsCurrentAssignment current) {
        BiFunction<String, List<Integer>, TaskIds> copies = (id, partitions) -> new TaskIds(id, partitions, null);
        BiFunction<String, List<Integer>, TaskIds> active = (id, partitions) -> new TaskIds(
                id,
                partitions,
                partitions.stream()
                        .map(p -> current.assignmentEpochs().getOrDefault(new Task(id, p), 0))
                        .toList());
        var value = new StreamsGroupCurrentMemberAssignmentValue(
                current.epoch(),
                current.previousEpoch(),
                state(current),
                current.assigned().write(TaskRole.ACTIVE, active),
                current.assigned().write(TaskRole.STANDBY, copies),
                current.assigned().write(TaskRole.WARMUP, copies),
                current.revoking().write(TaskRole.ACTIVE, active),
                current.revoking().write(TaskRole.STANDBY, copies),
                current.revoking().write(TaskRole.WARMUP, copies));
        return CoordinatorRecord.of(new StreamsGroupCurrentMemberAssignmentKey(groupId, memberId), value, 0);
    }

    private static byte state(StreamsCurrentAssignment current) {
        if (!current.revoking().isEmpty()) {
            return UNREVOKED_TASKS;
        }
        return current.awaitsRelease() ? UNRELEASED_TASKS : STABLE;
    }

    static StreamsCurrentAssignment current(StreamsGroupCurrentMemberAssignmentValue value) {
        Map<Task, Integer> since = new HashMap<>();
        Stream.concat(value.activeTasks().stream(), value.activeTasksPendingRevocation().stream())
                .forEach(ids -> {
                    List<Integer> epochs = ids.assignmentEpochs();
                    for (int i = 0; i < ids.partitions().size(); i++) {
                        Task task =
                                new Task(ids.subtopologyId(), ids.partitions().get(i));
                        since.put(task, epochs == null ? value.memberEpoch() : epochs.get(i));
                    }
                });
        return new StreamsCurrentAssignment(
                value.memberEpoch(),
                value.previousMemberEpoch(),
                read(value.activeTasks(), value.standbyTasks(), value.warmupTasks()),
                read(
                        value.activeTasksPendingRevocation(),
                        value.standbyTasksPendingRevocation(),
                        value.warmupTasksPendingRevocation()),
                value.state() == UNRELEASED_TASKS,
                Map.copyOf(since));
    }

    private static TaskAssignment read(List<TaskIds> active, List<TaskIds> standby, List<TaskIds> warmup) {
        return TaskAssignment.read(active, standby, warmup, TaskIds::subtopologyId, TaskIds::partitions);
    }

    static List<CoordinatorRecord> memberTombstones(String groupId, String memberId) {
        return List.of(
                CoordinatorRecord.tombstone(new StreamsGroupCurrentMemberAssignmentKey(groupId, memberId)),
                CoordinatorRecord.tombstone(new StreamsGroupTargetAssignmentMemberKey(groupId, memberId)),
                CoordinatorRecord.tombstone(new StreamsGroupMemberMetadataKey(groupId, memberId)));
    }

    static List<CoordinatorRecord> tombstones(String groupId, Collection<String> memberIds) {
        List<CoordinatorRecord> records = new ArrayList<>();
        memberIds.forEach(id -> records.addAll(memberTombstones(groupId, id)));
        records.add(CoordinatorRecord.tombstone(new StreamsGroupTargetAssignmentMetadataKey(groupId)));
        records.add(CoordinatorRecord.tombstone(new StreamsGroupTopologyKey(groupId)));
        records.add(CoordinatorRecord.tombstone(new StreamsGroupMetadataKey(groupId)));
        return records;
    }
}
