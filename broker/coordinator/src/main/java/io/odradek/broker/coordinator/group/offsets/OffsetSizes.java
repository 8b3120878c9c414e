package io.odradek.broker.coordinator.group.offsets;

import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitValue;
import org.jspecify.annotations.Nullable;

/** Estimates of the heap that committed offsets take, in bytes. */
final class OffsetSizes {
    private static final long TOPIC = 160;
    private static final long OFFSET = 192;
    private static final long PENDING = 512;

    /** Metadata of up to this length is included in {@link #OFFSET}, so a client can change it when the budget is full. */
    private static final int SHORT_METADATA = 32;

    private OffsetSizes() {}

    /** For each topic in which a group has offsets. */
    static long topic(String name) {
        return TOPIC + name.length();
    }

    static long offset(String metadata) {
        return OFFSET + 2L * Math.max(0, metadata.length() - SHORT_METADATA);
    }

    static long offset(@Nullable CommittedOffset offset) {
        return offset == null ? 0 : offset(offset.metadata());
    }

    /** For an offset in an open transaction. */
    static long pending(@Nullable CoordinatorRecord record) {
        return record != null && record.value() instanceof OffsetCommitValue value
                ? PENDING + offset(value.metadata())
                : 0;
    }
}
