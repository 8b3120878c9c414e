package io.odradek.tools.web.messages;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.tools.web.client.Link;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;

/** Confined to one request. Reads records a batch at a time, and counts them against that request's budget. */
final class SpanReader {
    static final int UNPACKED_BYTES_MAX = 8 << 20;
    private static final long BYTES_MAX = 64 << 20;

    interface Source {
        /** Batches from the one that holds {@code offset} on; the last may be cut off. */
        ByteBuffer fetch(int partition, long offset);
    }

    private final Source source;
    private final Predicate<LogRecord> wanted;
    private final boolean opened;
    private final BooleanSupplier late;
    private long bytes;
    private long records;

    SpanReader(Source source, Predicate<LogRecord> wanted, boolean opened, BooleanSupplier late) {
        this.source = source;
        this.wanted = wanted;
        this.opened = opened;
        this.late = late;
    }

    boolean isSpent() {
        return bytes >= BYTES_MAX || late.getAsBoolean();
    }

    long records() {
        return records;
    }

    /**
     * Hands on what is wanted, oldest first, and returns the first offset that was not read.
     *
     * @param enough asked after each batch
     */
    long read(Span span, Consumer<Excerpt> found, BooleanSupplier enough) {
        long next = span.from();
        do {
            next = readFetch(span.within(next, span.to()), found, enough);
        } while (next < span.to() && !enough.getAsBoolean());
        return Math.min(next, span.to());
    }

    private long readFetch(Span span, Consumer<Excerpt> found, BooleanSupplier enough) {
        ByteBuffer fetched;
        try {
            fetched = source.fetch(span.partition(), span.from());
        } catch (RecordBatchTooLargeException _) {
            found.accept(Excerpt.unread(
                    span.partition(),
                    span.from(),
                    -1,
                    "it has more than %d MiB".formatted(Link.RESPONSE_BYTES_MAX >> 20)));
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
                if (next >= span.to() || enough.getAsBoolean()) {
                    break;
                }
            }
        }
        // Nothing came: compaction has removed the rest.
        return next == span.from() ? span.to() : next;
    }

    private void readBatch(Span span, RecordBatchView batch, Consumer<Excerpt> found) {
        try {
            var all = new RecordIterator(batch, UNPACKED_BYTES_MAX);
            while (all.hasNext()) {
                LogRecord record = all.next();
                if (record.offset() >= span.from() && record.offset() < span.to()) {
                    records++;
                    if (wanted.test(record)) {
                        found.accept(Excerpt.of(span.partition(), batch, record, opened));
                    }
                }
            }
        } catch (MalformedRecordException e) {
            found.accept(Excerpt.unread(
                    span.partition(),
                    Math.max(span.from(), batch.baseOffset()),
                    batch.maxTimestamp(),
                    String.valueOf(e.getMessage())));
        }
    }
}
