package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.NextRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/** Walks the batches of one fetch response as a {@code read_committed} consumer does. Confined to one thread. */
final class FetchedBatches {
    private final MemoryRecords records;
    private final List<FetchResponseData.AbortedTransaction> aborted;
    private long nextOffset;

    FetchedBatches(FetchResponseData.PartitionData data, long offset) {
        this.records = (MemoryRecords) FetchResponse.recordsOrFail(data);
        this.aborted = new ArrayList<>(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
        this.nextOffset = offset;
    }

    /** The offset after the batches that were skipped. */
    long nextOffset() {
        return nextOffset;
    }

    /** Empty if the response holds only markers, aborted records and records below the offset. */
    Optional<NextRecord> firstDeliverable() {
        try {
            for (MutableRecordBatch batch : records.batches()) {
                batch.ensureValid();
                if (batch.isControlBatch()) {
                    aborted.removeIf(transaction -> covers(transaction, batch));
                } else if (!batch.isTransactional()
                        || aborted.stream().noneMatch(transaction -> covers(transaction, batch))) {
                    Optional<NextRecord> found = firstIn(batch);
                    if (found.isPresent()) {
                        return found;
                    }
                }
                nextOffset = Math.max(nextOffset, batch.nextOffset());
            }
            return Optional.empty();
        } catch (CorruptRecordException | InvalidRecordException e) {
            return Optional.of(new NextRecord.Unreadable(nextOffset, "its batch is invalid: " + e.getMessage()));
        } catch (KafkaException e) {
            return Optional.of(
                    new NextRecord.Unreadable(nextOffset, "its batch cannot be decompressed: " + e.getMessage()));
        }
    }

    private static boolean covers(FetchResponseData.AbortedTransaction transaction, MutableRecordBatch batch) {
        return transaction.producerId() == batch.producerId() && transaction.firstOffset() <= batch.lastOffset();
    }

    private Optional<NextRecord> firstIn(MutableRecordBatch batch) {
        try (var iterator = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
            while (iterator.hasNext()) {
                long offset = iterator.next().offset();
                if (offset >= nextOffset) {
                    return Optional.of(new NextRecord.Intact(offset));
                }
            }
        }
        return Optional.empty();
    }
}
