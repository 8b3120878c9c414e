package io.odradek.tools.restore;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.backup.CoordinatorSnapshot;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.OffsetCommitValue;
import io.odradek.wire.coordinator.ShareSnapshotKey;
import io.odradek.wire.coordinator.ShareSnapshotValue;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The records with which the new cluster's {@code __consumer_offsets} and {@code __share_group_state} begin. Every replica
 * gets them before it starts, so no group can read or commit an offset earlier. A group that had read all restored records of a partition
 * continues at its first new one.
 */
final class RestoredGroups {

    private static final short OFFSET_VERSION_WITH_TOPIC_ID = 4;
    private static final UUID NO_TOPIC_ID = new UUID(0, 0);

    private final RestorePlan plan;
    private final Map<String, RestorePlan.Topic> topicsByName = new HashMap<>();

    /** By the name of the coordinator's partition, and by key. */
    private final Map<String, Map<Object, CoordinatorRecord>> records = new HashMap<>();

    private final Set<String> groups = new HashSet<>();
    private long offsets;
    private long lowered;

    RestoredGroups(RestorePlan plan) {
        this.plan = plan;
        plan.topics().values().forEach(topic -> topicsByName.put(topic.name(), topic));
        for (CoordinatorSnapshot snapshot : plan.backup().coordinators()) {
            // Two brokers have sampled a partition whose coordinator moved, and either sample will do.
            records.computeIfAbsent(snapshot.getTopic() + "-" + snapshot.getPartition(), _ -> restore(snapshot));
        }
    }

    private Map<Object, CoordinatorRecord> restore(CoordinatorSnapshot snapshot) {
        Map<Object, CoordinatorRecord> restored = new LinkedHashMap<>();
        for (CoordinatorSnapshot.Record stored : snapshot.getRecordsList()) {
            ByteBuffer key = stored.getKey().asReadOnlyByteBuffer();
            ByteBuffer value = stored.getValue().asReadOnlyByteBuffer();
            CoordinatorRecord record = (snapshot.getTopic().equals(ReservedTopics.SHARES)
                            ? CoordinatorRecord.readShare(key, value)
                            : CoordinatorRecord.readGroup(key, value))
                    .orElseThrow(
                            () -> new CommandException("The backup's groups need a later release to be restored."));
            if (record.key() instanceof OffsetCommitKey of && record.value() instanceof OffsetCommitValue offset) {
                addOffset(of, offset, restored);
            } else if (record.key() instanceof ShareSnapshotKey of
                    && record.value() instanceof ShareSnapshotValue state) {
                addShareState(of, state, restored);
            } else {
                restored.put(record.key(), record);
            }
        }
        return restored;
    }

    /**
     * The offset of an undeleted topic may still be stored under another name, so the topic id decides. Its retention
     * starts again at the cut, because the group comes back without members.
     */
    private void addOffset(OffsetCommitKey key, OffsetCommitValue value, Map<Object, CoordinatorRecord> restored) {
        RestorePlan.@Nullable Topic topic = value.topicId().equals(NO_TOPIC_ID)
                ? topicsByName.get(key.topic())
                : plan.topics().get(value.topicId());
        if (topic == null) {
            return;
        }
        var newKey = new OffsetCommitKey(key.group(), topic.name(), key.partition());
        if (!newKey.equals(key) && restored.containsKey(newKey)) {
            return;
        }
        long offset = resumeAt(key.group(), value.offset(), topic, key.partition());
        long committedMs =
                Math.max(value.commitTimestamp(), plan.backup().index().getTimeMs());
        var newValue = new OffsetCommitValue(offset, -1, value.metadata(), committedMs, -1, topic.id());
        restored.put(newKey, CoordinatorRecord.of(newKey, newValue, OFFSET_VERSION_WITH_TOPIC_ID));
    }

    private void addShareState(
            ShareSnapshotKey key, ShareSnapshotValue state, Map<Object, CoordinatorRecord> restored) {
        RestorePlan.@Nullable Topic topic = plan.topics().get(key.topicId());
        if (topic == null) {
            return;
        }
        long end = topic.endOffset(key.partition());
        List<ShareSnapshotValue.StateBatch> batches = state.stateBatches().stream()
                .filter(batch -> batch.firstOffset() < end)
                .map(batch -> new ShareSnapshotValue.StateBatch(
                        batch.firstOffset(),
                        Math.min(batch.lastOffset(), end - 1),
                        batch.deliveryState(),
                        batch.deliveryCount()))
                .toList();
        var value = new ShareSnapshotValue(
                0,
                state.stateEpoch(),
                0,
                resumeAt(key.groupId(), state.startOffset(), topic, key.partition()),
                -1,
                state.createTimestamp(),
                state.writeTimestamp(),
                batches);
        restored.put(key, CoordinatorRecord.of(key, value, 0));
    }

    private long resumeAt(String group, long offset, RestorePlan.Topic topic, int partition) {
        long end = topic.endOffset(partition);
        groups.add(group);
        offsets++;
        lowered += offset > end ? 1 : 0;
        return offset < end || topic.isInternal() ? Math.min(offset, end) : plan.firstNewOffset();
    }

    /** Empty for a partition of any other topic. */
    Collection<CoordinatorRecord> recordsOf(String topic, int partition) {
        return records.getOrDefault(topic + "-" + partition, Map.of()).values();
    }

    int groupCount() {
        return groups.size();
    }

    long offsetCount() {
        return offsets;
    }

    /** The offsets that were beyond their partition's restored end. */
    long loweredCount() {
        return lowered;
    }
}
