package io.odradek.tools.transfer.logs;

import io.odradek.wire.coordinator.ShareSnapshotValue;
import io.odradek.wire.coordinator.ShareSnapshotValue.StateBatch;
import io.odradek.wire.coordinator.ShareUpdateValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A share partition's snapshot with its updates merged in: a record's state only advances, and within a state its delivery count. Pure. */
final class SharePartitionState {
    private static final byte ACKNOWLEDGED = 2;
    private static final byte ARCHIVING = 3;
    private static final byte ARCHIVED = 4;

    private record DeliveryState(byte state, short deliveries) {
        static final DeliveryState UNDELIVERED = new DeliveryState((byte) 0, (short) -1);
        static final Comparator<DeliveryState> ORDER = Comparator.comparing(DeliveryState::isDone)
                .thenComparing(one -> one.state == ARCHIVING)
                .thenComparingInt(DeliveryState::deliveries);

        boolean isDone() {
            return state == ACKNOWLEDGED || state == ARCHIVED;
        }
    }

    /** Each entry applies from its offset up to the offset of the next entry. */
    private final NavigableMap<Long, DeliveryState> ranges = new TreeMap<>();

    private final long createdMs;
    private final long writtenMs;
    private long startOffset;

    SharePartitionState(ShareSnapshotValue snapshot) {
        createdMs = snapshot.createTimestamp();
        writtenMs = snapshot.writeTimestamp();
        startOffset = snapshot.startOffset();
        snapshot.stateBatches()
                .forEach(b -> merge(
                        b.firstOffset(), b.lastOffset(), new DeliveryState(b.deliveryState(), b.deliveryCount())));
    }

    void apply(ShareUpdateValue update) {
        startOffset = Math.max(startOffset, update.startOffset());
        splitAt(startOffset);
        ranges.headMap(startOffset).clear();
        update.stateBatches()
                .forEach(b -> merge(
                        b.firstOffset(), b.lastOffset(), new DeliveryState(b.deliveryState(), b.deliveryCount())));
    }

    private void merge(long first, long last, DeliveryState deliveryState) {
        long from = Math.max(first, startOffset);
        if (from <= last && last < Long.MAX_VALUE) {
            splitAt(from);
            splitAt(last + 1);
            ranges.subMap(from, last + 1)
                    .replaceAll((_, known) ->
                            DeliveryState.ORDER.compare(known, deliveryState) > 0 ? known : deliveryState);
        }
    }

    private void splitAt(long offset) {
        Map.Entry<Long, DeliveryState> range = ranges.floorEntry(offset);
        ranges.put(offset, range == null ? DeliveryState.UNDELIVERED : range.getValue());
    }

    /** Returns a snapshot with all epochs at 0, so that it fences nothing. */
    ShareSnapshotValue snapshot() {
        List<StateBatch> batches = new ArrayList<>();
        DeliveryState open = DeliveryState.UNDELIVERED;
        long first = 0;
        long done = 0;
        for (Map.Entry<Long, DeliveryState> next : ranges.entrySet()) {
            if (next.getValue().equals(open)) {
                continue;
            }
            if (!open.equals(DeliveryState.UNDELIVERED)) {
                batches.add(new StateBatch(first, next.getKey() - 1, open.state, open.deliveries));
                done += open.isDone() ? next.getKey() - first : 0;
            }
            first = next.getKey();
            open = next.getValue();
        }
        return new ShareSnapshotValue(
                0,
                0,
                0,
                startOffset,
                startOffset < 0 ? -1 : Math.clamp(done, 0, Integer.MAX_VALUE),
                createdMs,
                writtenMs,
                batches);
    }
}
