package io.odradek.broker.coordinator.group.offsets;

import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.common.history.EventKind;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reports resets and deletions of committed offsets, one event for each topic. The events show the old offsets, so that
 * an operator can restore them.
 */
public final class OffsetEvents {
    /** The default client id of Apache's admin client begins with this. */
    private static final String ADMIN_CLIENT = "adminclient-";

    private OffsetEvents() {}

    /** Appends the tombstones of one group's offsets, and reports what they delete. */
    public static void delete(
            OffsetTable table,
            String groupId,
            List<CoordinatorRecord> tombstones,
            Cause cause,
            CoordinatorEffects out) {
        SortedMap<String, SortedMap<Integer, Long>> deleted = new TreeMap<>();
        for (CoordinatorRecord tombstone : tombstones) {
            if (tombstone.key() instanceof OffsetCommitKey key) {
                @Nullable CommittedOffset old = table.find(groupId, key.topic(), key.partition());
                if (old != null) {
                    deleted.computeIfAbsent(key.topic(), _ -> new TreeMap<>()).put(key.partition(), old.offset());
                }
            }
            out.append(tombstone);
        }
        reportDeleted(groupId, deleted, cause, out);
    }

    /** @param deleted the offsets by topic and partition */
    static void reportDeleted(
            String groupId, SortedMap<String, SortedMap<Integer, Long>> deleted, Cause cause, CoordinatorEffects out) {
        deleted.forEach((topic, offsets) -> new GroupEvents(groupId, out)
                .report(EventKind.OFFSETS_DELETED, describe(topic, offsets), "", cause, List.of(topic)));
    }

    /**
     * Call before a commit from outside the group. The protocol does not tell a reset from the progress of a consumer
     * that assigns its own partitions. A commit counts as a reset if the group has had members, if it comes from an admin
     * client, or if it moves an offset back.
     *
     * @param accepted whether the partition's offset will be stored
     */
    public static void reportReset(
            OffsetTable table,
            Group group,
            OffsetCommitRequest request,
            String clientId,
            Predicate<OffsetCommitRequestPartition> accepted,
            CoordinatorEffects out) {
        boolean isReset = !group.protocolType().isEmpty() || clientId.startsWith(ADMIN_CLIENT);
        for (OffsetCommitRequestTopic topic : request.topics()) {
            Map<Integer, CommittedOffset> known = table.of(group.groupId()).getOrDefault(topic.name(), Map.of());
            if (!isReset && !movesBack(known, topic)) {
                continue;
            }
            SortedMap<Integer, String> before = new TreeMap<>();
            SortedMap<Integer, Long> after = new TreeMap<>();
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                @Nullable CommittedOffset old = known.get(partition.partitionIndex());
                if (accepted.test(partition) && (old == null || old.offset() != partition.committedOffset())) {
                    before.put(partition.partitionIndex(), old == null ? "none" : Long.toString(old.offset()));
                    after.put(partition.partitionIndex(), partition.committedOffset());
                }
            }
            if (!after.isEmpty()) {
                new GroupEvents(group.groupId(), out)
                        .report(
                                EventKind.OFFSETS_RESET,
                                describe(topic.name(), before),
                                describe(topic.name(), after),
                                CauseCode.ADMIN_REQUEST.because(
                                        "OffsetCommit from outside the group, client id " + clientId),
                                List.of(topic.name()));
            }
        }
    }

    private static boolean movesBack(Map<Integer, CommittedOffset> known, OffsetCommitRequestTopic topic) {
        for (OffsetCommitRequestPartition partition : topic.partitions()) {
            @Nullable CommittedOffset old = known.get(partition.partitionIndex());
            if (old != null && partition.committedOffset() < old.offset()) {
                return true;
            }
        }
        return false;
    }

    /** Such as <code>orders {0=5, 1=7}</code>. */
    public static String describe(String topic, SortedMap<Integer, ?> offsets) {
        return topic + " " + offsets;
    }
}
