package io.odradek.controller.runtime;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.wire.control.MetadataUpdate;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches the most recently committed metadata changes within a byte budget. A subscriber that lags further needs a
 * snapshot. They are kept serialized, because records take over four times as much heap as objects. Confined to its event
 * loop.
 */
final class RecentMetadataChanges {
    /** The approximate heap overhead of an entry. */
    private static final int ENTRY_OVERHEAD_BYTES = 80;

    private final TreeMap<Long, byte[]> changes = new TreeMap<>();
    private final int bytesMax;
    private long bytes;
    private long floor;
    /** The last change, which is the one that subscribers usually need. */
    private @Nullable MetadataUpdate newest;

    RecentMetadataChanges(long floor, int bytesMax) {
        this.floor = floor;
        this.bytesMax = bytesMax;
    }

    /** Every change after this offset is cached. */
    long floor() {
        return floor;
    }

    void add(long offset, MetadataUpdate change) {
        byte[] serialized = change.toByteArray();
        newest = change;
        changes.put(offset, serialized);
        bytes += weight(serialized);
        while (bytes > bytesMax && changes.size() > 1) {
            Map.Entry<Long, byte[]> oldest = changes.pollFirstEntry();
            bytes -= weight(oldest.getValue());
            floor = oldest.getKey();
        }
    }

    private static int weight(byte[] change) {
        return ENTRY_OVERHEAD_BYTES + change.length;
    }

    /** The first change after {@code offset}; null if there is none. */
    @Nullable
    MetadataUpdate after(long offset) {
        Map.@Nullable Entry<Long, byte[]> next = changes.higherEntry(offset);
        if (next == null) {
            return null;
        }
        try {
            return next.getKey().equals(changes.lastKey()) ? newest : MetadataUpdate.parseFrom(next.getValue());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("Failed to parse the cached metadata change at offset " + next.getKey(), e);
        }
    }

    /** Clears the cache after a snapshot has replaced the state up to {@code offset}. */
    void reset(long offset) {
        changes.clear();
        newest = null;
        bytes = 0;
        floor = offset;
    }
}
