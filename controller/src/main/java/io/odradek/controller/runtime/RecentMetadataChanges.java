package io.odradek.controller.runtime;

import io.odradek.wire.control.MetadataUpdate;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches the most recently committed metadata changes, ready to send, within a byte budget. A subscriber that lags
 * further needs a snapshot. Confined to its event loop.
 */
final class RecentMetadataChanges {
    /** The approximate heap overhead of an entry. */
    private static final int ENTRY_OVERHEAD_BYTES = 200;

    private final TreeMap<Long, MetadataUpdate> changes = new TreeMap<>();
    private final int bytesMax;
    private long bytes;
    private long floor;

    RecentMetadataChanges(long floor, int bytesMax) {
        this.floor = floor;
        this.bytesMax = bytesMax;
    }

    /** Every change after this offset is cached. */
    long floor() {
        return floor;
    }

    void add(long offset, MetadataUpdate change) {
        changes.put(offset, change);
        bytes += weight(change);
        while (bytes > bytesMax && changes.size() > 1) {
            Map.Entry<Long, MetadataUpdate> oldest = changes.pollFirstEntry();
            bytes -= weight(oldest.getValue());
            floor = oldest.getKey();
        }
    }

    private static int weight(MetadataUpdate change) {
        // In memory a record takes about four times its encoded size.
        return ENTRY_OVERHEAD_BYTES + 4 * change.getSerializedSize();
    }

    Map.@Nullable Entry<Long, MetadataUpdate> after(long offset) {
        return changes.higherEntry(offset);
    }

    /** Clears the cache after a snapshot has replaced the state up to {@code offset}. */
    void reset(long offset) {
        changes.clear();
        bytes = 0;
        floor = offset;
    }
}
