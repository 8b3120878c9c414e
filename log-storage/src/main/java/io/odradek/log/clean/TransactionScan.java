package io.odradek.log.clean;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.segment.AbortedTransaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the aborted transactions in a range of the log by reading its batches in order. Not thread-safe. */
final class TransactionScan {

    /** Limits memory use. Records after this many aborted transactions are left for the next compaction. */
    static final int ABORTED_MAX = 200_000;

    private final Map<Long, Long> open = new HashMap<>();

    /** By producer id: the first offset of each aborted transaction, mapped to the offset of its marker. */
    private final Map<Long, TreeMap<Long, Long>> aborted = new HashMap<>();

    private int abortedCount;
    private long firstStart = Long.MAX_VALUE;
    private long endsAt = Long.MAX_VALUE;

    /**
     * @param marker the marker in the batch, if it is a control batch that holds one
     */
    void add(RecordBatchView batch, @Nullable TransactionMarker marker) {
        if (!batch.isControl()) {
            if (batch.isTransactional() && batch.recordCount() > 0) {
                open.putIfAbsent(batch.producerId(), batch.baseOffset());
                firstStart = Math.min(firstStart, batch.baseOffset());
            }
            return;
        }
        if (marker == null) {
            return;
        }
        @Nullable Long start = open.remove(batch.producerId());
        if (start == null || marker.commit()) {
            return;
        }
        // The first transaction always fits, or the cleaner would never get past it.
        if (abortedCount >= ABORTED_MAX && start != firstStart) {
            endsAt = Math.min(endsAt, start);
            return;
        }
        abortedCount++;
        aborted.computeIfAbsent(batch.producerId(), _ -> new TreeMap<>()).put(start, batch.baseOffset());
    }

    /** Takes the aborted transactions of the next batches from an index, in the place of {@link #add}. */
    void replaceAborted(List<AbortedTransaction> transactions) {
        aborted.clear();
        transactions.forEach(one -> aborted.computeIfAbsent(one.producerId(), _ -> new TreeMap<>())
                .merge(one.firstOffset(), one.lastOffset(), Math::max));
    }

    boolean anyOpen() {
        return !open.isEmpty();
    }

    /** Returns the offset below which the outcome of every transaction is known. */
    long decidedBelow() {
        long decided = endsAt;
        for (long start : open.values()) {
            decided = Math.min(decided, start);
        }
        return decided;
    }

    boolean isAborted(RecordBatchView batch) {
        if (!batch.isTransactional() || aborted.isEmpty()) {
            return false;
        }
        @Nullable TreeMap<Long, Long> of = aborted.get(batch.producerId());
        Map.@Nullable Entry<Long, Long> last = of == null ? null : of.floorEntry(batch.lastOffset());
        return last != null && batch.baseOffset() < last.getValue();
    }
}
