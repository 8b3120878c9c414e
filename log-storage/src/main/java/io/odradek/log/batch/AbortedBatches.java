package io.odradek.log.batch;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Identifies the aborted batches of one {@code read_committed} fetch response, as a consumer does. Pure. */
public final class AbortedBatches {
    private record Start(long producerId, long offset) {}

    private final PriorityQueue<Start> ahead = new PriorityQueue<>(Comparator.comparingLong(Start::offset));
    private final Set<Long> abortingProducers = new HashSet<>();

    /** @param aborted the response's transactions; null for another isolation level */
    public <T> AbortedBatches(@Nullable List<T> aborted, ToLongFunction<T> producerId, ToLongFunction<T> firstOffset) {
        if (aborted != null) {
            aborted.forEach(each -> ahead.add(new Start(producerId.applyAsLong(each), firstOffset.applyAsLong(each))));
        }
    }

    /** Returns whether the batch is aborted. Must be called for every batch in order, including markers. */
    public boolean advance(RecordBatchView batch) {
        while (!ahead.isEmpty() && ahead.element().offset() <= batch.lastOffset()) {
            abortingProducers.add(ahead.remove().producerId());
        }
        if (batch.isControl()) {
            abortingProducers.remove(batch.producerId());
        }
        return batch.isTransactional() && abortingProducers.contains(batch.producerId());
    }
}
