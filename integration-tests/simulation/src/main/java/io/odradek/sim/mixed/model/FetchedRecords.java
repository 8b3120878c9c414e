package io.odradek.sim.mixed.model;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.message.FetchResponse.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The records that a consumer passes to its application for the offsets from {@code from} up to {@code next}. */
public record FetchedRecords(long from, long next, List<LogRecord> records) {
    private static final int DECOMPRESSED_BYTES_MAX = 1 << 20;

    public static FetchedRecords decode(
            @Nullable RecordData data, long from, @Nullable List<AbortedTransaction> aborted) {
        if (data == null) {
            return new FetchedRecords(from, from, List.of());
        }
        ByteBuffer bytes = ByteBuffer.allocate(data.sizeInBytes());
        data.copyTo(bytes);
        return decodeBatches(bytes.flip(), from, aborted == null ? List.of() : aborted);
    }

    /** Drops a producer's batches from the first offset of an aborted transaction to its abort marker. */
    public static FetchedRecords decodeBatches(ByteBuffer batches, long from, List<AbortedTransaction> aborted) {
        var ahead = new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
        ahead.addAll(aborted);
        Set<Long> aborting = new HashSet<>();
        List<LogRecord> records = new ArrayList<>();
        long next = from;
        for (BatchCursor cursor = new BatchCursor(batches); cursor.next(); ) {
            RecordBatchView batch = cursor.view();
            if (!batch.isCrcValid()) {
                throw new Violation(FetchedRecords.class, "corrupt batch: " + batch);
            }
            while (!ahead.isEmpty() && ahead.element().firstOffset() <= batch.lastOffset()) {
                aborting.add(ahead.remove().producerId());
            }
            if (batch.isControl()) {
                if (TransactionMarker.find(batch)
                        .filter(marker -> !marker.commit())
                        .isPresent()) {
                    aborting.remove(batch.producerId());
                }
            } else if (!batch.isTransactional() || !aborting.contains(batch.producerId())) {
                new RecordIterator(batch, DECOMPRESSED_BYTES_MAX).forEachRemaining(records::add);
            }
            next = Math.max(next, batch.nextOffset());
        }
        records.removeIf(record -> record.offset() < from);
        return new FetchedRecords(from, next, records);
    }
}
