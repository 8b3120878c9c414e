package io.odradek.tools.web.messages;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.tools.web.client.BoundedKafkaClient;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;

/**
 * Reads the records of an offset range one batch at a time, within one request's byte and time budget. Confined to that
 * request.
 */
final class SearchRangeReader {
    static final int MAX_DECOMPRESSED_BYTES = 8 << 20;
    private static final long MAX_BYTES = 64 << 20;

    interface Source {
        /** Returns batches, starting with the one that contains {@code offset}; the last may be incomplete. */
        ByteBuffer fetch(int partition, long offset);
    }

    private final Source source;
    private final Predicate<LogRecord> filter;
    private final boolean detailed;
    private final BooleanSupplier deadlinePassed;
    private long bytes;
    private long records;

    SearchRangeReader(Source source, Predicate<LogRecord> filter, boolean detailed, BooleanSupplier deadlinePassed) {
        this.source = source;
        this.filter = filter;
        this.detailed = detailed;
        this.deadlinePassed = deadlinePassed;
    }

    boolean isBudgetExhausted() {
        return bytes >= MAX_BYTES || deadlinePassed.getAsBoolean();
    }

    long records() {
        return records;
    }

    /**
     * Passes matching records to {@code found}, oldest first, and returns the first offset that was not read.
     *
     * @param shouldStop checked after each batch
     */
    long read(SearchRange span, Consumer<RecordExcerpt> found, BooleanSupplier shouldStop) {
        long next = span.from();
        do {
            next = readFetch(span.within(next, span.to()), found, shouldStop);
        } while (next < span.to() && !shouldStop.getAsBoolean());
        return Math.min(next, span.to());
    }

    private long readFetch(SearchRange span, Consumer<RecordExcerpt> found, BooleanSupplier shouldStop) {
        ByteBuffer fetched;
        try {
            fetched = source.fetch(span.partition(), span.from());
        } catch (RecordBatchTooLargeException _) {
            found.accept(RecordExcerpt.unread(
                    span.partition(),
                    span.from(),
                    -1,
                    "it has more than %d MiB".formatted(BoundedKafkaClient.MAX_RESPONSE_BYTES >> 20)));
            return span.from() + 1;
        }
        bytes += fetched.remaining();
        long next = span.from();
        for (var batches = new BatchCursor(fetched); batches.next(); ) {
            RecordBatchView batch = batches.view();
            if (batch.nextOffset() > next) {
                if (!batch.isControl() && batch.baseOffset() < span.to()) {
                    readBatch(span, batch, found);
                }
                next = batch.nextOffset();
                if (next >= span.to() || shouldStop.getAsBoolean()) {
                    break;
                }
            }
        }
        // An empty fetch means that compaction has removed the rest of the range.
        return next == span.from() ? span.to() : next;
    }

    private void readBatch(SearchRange span, RecordBatchView batch, Consumer<RecordExcerpt> found) {
        try {
            var all = new RecordIterator(batch, MAX_DECOMPRESSED_BYTES);
            while (all.hasNext()) {
                LogRecord record = all.next();
                if (record.offset() >= span.from() && record.offset() < span.to()) {
                    records++;
                    if (filter.test(record)) {
                        found.accept(RecordExcerpt.of(span.partition(), batch, record, detailed));
                    }
                }
            }
        } catch (MalformedRecordException e) {
            found.accept(RecordExcerpt.unread(
                    span.partition(),
                    Math.max(span.from(), batch.baseOffset()),
                    batch.maxTimestamp(),
                    String.valueOf(e.getMessage())));
        }
    }
}
