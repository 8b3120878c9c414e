package io.odradek.broker.share.rules;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordStream;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The deliverable records that a share partition's read-ahead found in a range of the log. The other offsets in the
 * range are transaction markers, aborted or compacted away.
 *
 * @param records in order, each with its earliest delivery time
 * @param next the first offset after the range
 * @param corrupt whether the batch at {@code next} is corrupt
 */
public record ReadAheadResult(List<OffsetSpan<Long>> records, long next, boolean corrupt) {
    /**
     * A few compressed batches may hold gigabytes and millions of delivery times, so a scan ends early at these limits.
     */
    private static final int BYTES_LIMIT = 16 << 20;

    private static final int SPANS_LIMIT = 20_000;

    /**
     * Checks the batches' CRCs, and decompresses them if necessary.
     *
     * @param from records below it are skipped
     * @param end the first offset after the batches
     * @param aborted the transactions whose records are skipped
     */
    public static ReadAheadResult of(ByteBuffer batches, long from, long end, List<AbortedTransaction> aborted) {
        Map<Long, List<AbortedTransaction>> byProducer =
                aborted.stream().collect(Collectors.groupingBy(AbortedTransaction::producerId));
        SpanCollector collector = new SpanCollector(from);
        long next = from;
        long bytes = 0;
        BatchCursor cursor = new BatchCursor(batches);
        while (cursor.next()) {
            RecordBatchView batch = cursor.view();
            if (bytes >= BYTES_LIMIT) {
                return new ReadAheadResult(collector.all(), next, false);
            }
            if (!batch.isCrcValid() || batch.nextOffset() <= next || batch.nextOffset() > end) {
                return new ReadAheadResult(collector.all(), next, true);
            }
            if (!batch.isControl() && !isAborted(batch, byProducer)) {
                bytes += add(batch, collector);
            }
            if (collector.isFull()) {
                return new ReadAheadResult(collector.all(), collector.next, false);
            }
            next = batch.nextOffset();
        }
        boolean complete = !cursor.isMalformed() && cursor.remaining() == 0;
        return new ReadAheadResult(collector.all(), complete ? end : next, !complete);
    }

    private static boolean isAborted(RecordBatchView batch, Map<Long, List<AbortedTransaction>> byProducer) {
        return batch.isTransactional()
                && byProducer.getOrDefault(batch.producerId(), List.of()).stream()
                        .anyMatch(one ->
                                one.firstOffset() <= batch.baseOffset() && batch.baseOffset() < one.lastOffset());
    }

    /** Returns the number of decompressed bytes. */
    private static long add(RecordBatchView batch, SpanCollector collector) {
        var records = new RecordStream(batch);
        try (records) {
            while (!collector.isFull() && records.next()) {
                if (records.offset() >= collector.next && records.offset() <= batch.lastOffset()) {
                    collector.add(records.offset(), records.offset(), records.readDeliveryTimeMs());
                }
            }
        } catch (MalformedRecordException e) {
            // The batch was produced malformed; its consumers will reject it.
            collector.add(batch.baseOffset(), batch.lastOffset(), DeliveryTime.IMMEDIATE);
        }
        return records.decodedBytes();
    }

    /** Merges adjacent records with the same delivery time. */
    private static final class SpanCollector {
        private final List<OffsetSpan<Long>> spans = new ArrayList<>();
        private long first;
        private long next;
        private long time;

        SpanCollector(long from) {
            first = from;
            next = from;
        }

        void add(long from, long last, long dueMs) {
            if (last < next) {
                return;
            }
            if (from > next || dueMs != time) {
                end();
                first = Math.max(from, next);
                time = dueMs;
            }
            next = last + 1;
        }

        boolean isFull() {
            return spans.size() >= SPANS_LIMIT;
        }

        private void end() {
            if (first < next) {
                spans.add(new OffsetSpan<>(first, next - 1, time));
                first = next;
            }
        }

        List<OffsetSpan<Long>> all() {
            end();
            return spans;
        }
    }

    /** The record header that specifies when a share group may receive the record. */
    public static final class DeliveryTime {
        public static final String HEADER = DeliveryHeader.NAME;

        /** The delivery time of a record without the header. */
        public static final long IMMEDIATE = DeliveryHeader.NONE;

        private DeliveryTime() {}
    }
}
