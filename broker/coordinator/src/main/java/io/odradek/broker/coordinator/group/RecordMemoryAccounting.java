package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.common.GroupMemory;
import io.odradek.wire.coordinator.ConsumerGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataKey;
import io.odradek.wire.coordinator.ConsumerGroupTargetAssignmentMemberKey;
import io.odradek.wire.coordinator.CoordinatorKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.CoordinatorValue;
import io.odradek.wire.coordinator.ShareGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.ShareGroupMemberMetadataKey;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMemberKey;
import io.odradek.wire.coordinator.StreamsGroupCurrentMemberAssignmentKey;
import io.odradek.wire.coordinator.StreamsGroupMemberMetadataKey;
import io.odradek.wire.coordinator.StreamsGroupTargetAssignmentMemberKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Charges the state of consumer, share and streams groups to the heap budgets. That state changes only through records,
 * so its size is estimated from the latest record of each key. Confined to its coordinator.
 */
final class RecordMemoryAccounting {
    private static final long RECORD_BYTES = 256;

    /** Heap bytes per encoded byte, for records that consist mostly of strings. */
    private static final long STRING_FACTOR = 4;

    /** The same for lists of partitions, which are boxed and indexed. */
    private static final long PARTITION_FACTOR = 8;

    private final GroupMemory memory;
    private final Map<CoordinatorKey, Long> charged = new HashMap<>();

    RecordMemoryAccounting(GroupMemory memory) {
        this.memory = memory;
    }

    void replay(CoordinatorRecord record) {
        switch (record.key()) {
            case ConsumerGroupMemberMetadataKey _, ShareGroupMemberMetadataKey _, StreamsGroupMemberMetadataKey _ ->
                memory.members().charge(change(record, STRING_FACTOR));
            case ConsumerGroupTargetAssignmentMemberKey _,
                    ShareGroupTargetAssignmentMemberKey _,
                    StreamsGroupTargetAssignmentMemberKey _,
                    ConsumerGroupCurrentMemberAssignmentKey _,
                    ShareGroupCurrentMemberAssignmentKey _,
                    StreamsGroupCurrentMemberAssignmentKey _ ->
                memory.members().charge(change(record, PARTITION_FACTOR));
            default -> memory.state().charge(change(record, PARTITION_FACTOR));
        }
    }

    private long change(CoordinatorRecord record, long factor) {
        @Nullable CoordinatorValue value = record.value();
        if (value == null) {
            return -Objects.requireNonNullElse(charged.remove(record.key()), 0L);
        }
        long bytes =
                RECORD_BYTES + STRING_FACTOR * record.key().size((short) 0) + factor * value.size(record.version());
        return bytes - Objects.requireNonNullElse(charged.put(record.key(), bytes), 0L);
    }
}
