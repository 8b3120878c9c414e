package io.odradek.broker.queue.rules;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a stretch of a log has for a share group. The other offsets in it are markers, aborted, or compacted away.
 *
 * @param records with the time from which on they may be delivered, in order
 * @param next the offset behind the stretch
 * @param corrupt whether the batch there is not what was written
 */
public record ReadAheadResult(List<OffsetSpan<Long>> records, long next, boolean corrupt) {
    /** A few compressed batches may hold gigabytes, and millions of times: a survey ends early when it has so much. */
    private static final int BYTES_LIMIT = 16 << 20;

    private static final int SPANS_LIMIT = 20_000;

    /**
     * Checks the batches, and unpacks those that are compressed.
     *
     * @param from records before it are left out
     * @param end the offset behind the batches
     * @param aborted transactions whose records are to be left out
     * @param decompressedBytesMax the records of a batch that unpacks to more are delivered at once
     */
    public static ReadAheadResult of(
            ByteBuffer batches, long from, long end, List<AbortedTransaction> aborted, int decompressedBytesMax) {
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
                bytes += add(batch, decompressedBytesMax, collector);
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

    /** Returns how many bytes were unpacked. */
    private static int add(RecordBatchView batch, int decompressedBytesMax, SpanCollector collector) {
        try {
            RecordIterator records = new RecordIterator(batch, decompressedBytesMax);
            while (records.hasNext() && !collector.isFull()) {
                LogRecord record = records.next();
                if (record.offset() <= batch.lastOffset()) {
                    collector.add(record.offset(), record.offset(), DeliveryTime.of(record));
                }
            }
            return records.unpackedBytes();
        } catch (MalformedRecordException e) {
            // Produced like that: its consumers will reject it.
            collector.add(batch.baseOffset(), batch.lastOffset(), DeliveryTime.IMMEDIATE);
            return decompressedBytesMax;
        }
    }

    /** Joins neighbours of one time. */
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
}
