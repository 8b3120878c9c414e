package io.odradek.log.clean;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.segment.AbortedTransaction;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the transaction index of compacted segments from their batches, in order from the start of the log. A
 * compaction that ends inside a segment or a transaction leaves aborted records, which consumers must still skip. Not
 * thread-safe.
 */
final class SurvivingAborts {
    /** The first remaining offset of each producer's open transaction, oldest first. */
    private final SequencedMap<Long, Long> open = new LinkedHashMap<>();

    /** Returns the transaction that the batch aborts, if any of its records remain. */
    @Nullable
    AbortedTransaction add(RecordBatchView batch) {
        if (!batch.isControl()) {
            if (batch.isTransactional() && batch.recordCount() > 0) {
                open.putIfAbsent(batch.producerId(), batch.baseOffset());
            }
            return null;
        }
        Long first = open.remove(batch.producerId());
        if (first == null
                || TransactionMarker.find(batch).map(TransactionMarker::commit).orElse(true)) {
            return null;
        }
        long stable = open.isEmpty() ? batch.nextOffset() : open.firstEntry().getValue();
        return new AbortedTransaction(batch.producerId(), first, batch.baseOffset(), stable);
    }
}
