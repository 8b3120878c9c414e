package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.TransactionIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The read path of a log: finds the batches and aborted transactions for a fetch. Confined to its log. */
final class LogReader {

    private final LogState parts;
    private final SegmentList segments;
    private final EpochHistory epochs;

    LogReader(LogState parts) {
        this.parts = parts;
        this.segments = parts.segments;
        this.epochs = parts.epochs;
    }

    /** See {@link PartitionLog#read}. */
    ReadOutcome read(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch) throws LogException {
        parts.health.requireUsable();
        long end = segments.end();
        if (offset < parts.offsets.logStart() || offset > end) {
            return new ReadOutcome.OutOfRange(parts.offsets.logStart(), end);
        }
        try {
            return findBatches(
                    offset, maxBytes, Math.min(limitOffset, end), atLeastOneBatch, parts.config.indexIntervalBytes());
        } catch (IOException e) {
            throw parts.health.failed(e, "read");
        }
    }

    /** See {@link PartitionLog#readRecords}. */
    ReadOutcome readRecords(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch) throws LogException {
        parts.health.requireUsable();
        long end = segments.end();
        long limit = Math.min(limitOffset, end);
        boolean inside = offset >= parts.offsets.logStart() && offset < limit;
        if (!inside) {
            return read(offset, maxBytes, limitOffset, atLeastOneBatch);
        }
        int interval = parts.config.indexIntervalBytes();
        try {
            if (!parts.config.rules().keyRequired()) {
                // Empty batches are rare here, as at a gap in the offsets, and only a multiple of a header's size can
                // be nothing else.
                ReadOutcome plain = findBatches(offset, maxBytes, limit, atLeastOneBatch, interval);
                if (!(plain instanceof LogSlice slice) || slice.sizeInBytes() % BatchFormat.RECORDS != 0) {
                    return plain;
                }
                slice.close();
            }
            return findRecords(offset, maxBytes, limit, atLeastOneBatch, interval);
        } catch (IOException e) {
            throw parts.health.failed(e, "read");
        }
    }

    /** See {@link PartitionLog#readMessages}. */
    ReadOutcome readMessages(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch) throws LogException {
        parts.health.requireUsable();
        long limit = Math.min(limitOffset, segments.end());
        if (offset < parts.offsets.logStart() || offset >= limit) {
            return read(offset, maxBytes, limitOffset, atLeastOneBatch);
        }
        try {
            return findMessages(offset, maxBytes, limit, atLeastOneBatch, parts.config.indexIntervalBytes());
        } catch (IOException e) {
            throw parts.health.failed(e, "read");
        }
    }

    /** See {@link PartitionLog#readAfterProducerResets}. */
    ReadOutcome readAfterProducerResets(long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch)
            throws LogException {
        parts.health.requireUsable();
        long limit = Math.min(limitOffset, segments.end());
        if (offset < parts.offsets.logStart() || offset >= limit) {
            return read(offset, maxBytes, limitOffset, atLeastOneBatch);
        }
        Predicate<RecordBatchView> other = batch -> !ProducerReset.is(batch);
        int interval = parts.config.indexIntervalBytes();
        try {
            @Nullable
            ReadOutcome found = readFromFirst(
                    other.and(batch -> batch.recordCount() > 0), offset, maxBytes, limit, atLeastOneBatch, interval);
            if (found == null) {
                found = readFromFirst(other, offset, maxBytes, limit, atLeastOneBatch, interval);
            }
            return found == null ? new ReadOutcome.Empty(limit) : found;
        } catch (IOException e) {
            throw parts.health.failed(e, "read");
        }
    }

    /** See {@link PartitionLog#aborted}. */
    List<AbortedTransaction> aborted(long from, long to) throws LogException {
        parts.health.requireUsable();
        try {
            return findAborted(from, to, parts.config.indexIntervalBytes());
        } catch (IOException e) {
            throw parts.health.failed(e, "find aborted transactions in");
        }
    }

    /** See {@link PartitionLog#sizeInBytesFrom}. */
    long sizeFrom(long offset) throws LogException {
        parts.health.requireUsable();
        int interval = parts.config.indexIntervalBytes();
        try {
            int first = Math.max(0, segments.floor(offset));
            long bytes = offset > segments.baseOffset(first)
                    ? -segments.get(first, interval).positionOf(offset)
                    : 0;
            for (int i = first; i < segments.count(); i++) {
                bytes += segments.sizeInBytes(i, interval);
            }
            return bytes;
        } catch (IOException e) {
            throw parts.health.failed(e, "measure");
        }
    }

    /** See {@link PartitionLog#hold}. */
    @Nullable
    HeldSegment hold(long offset, long limitOffset) throws LogException {
        parts.health.requireUsable();
        try {
            int i = Math.max(0, segments.floor(offset));
            Segment segment = segments.get(i, parts.config.indexIntervalBytes());
            boolean whole = segment.nextOffset() <= limitOffset;
            int size = whole ? segment.sizeInBytes() : segment.positionOf(limitOffset);
            return size == 0
                    ? null
                    : new HeldSegment(
                            segment.path(),
                            segment.log().readable(0).retain(),
                            size,
                            segment.baseOffset(),
                            Math.min(segment.nextOffset(), limitOffset),
                            epochs.copy());
        } catch (IOException e) {
            throw parts.health.failed(e, "read");
        }
    }

    /**
     * Returns complete batches from one segment, starting with the one that holds {@code offset} and all below
     * {@code limitOffset}. {@code offset} must be within the log.
     */
    private ReadOutcome findBatches(
            long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch, int indexIntervalBytes)
            throws IOException {
        if (offset >= limitOffset) {
            return new ReadOutcome.Empty(offset);
        }
        for (int i = Math.max(0, segments.floor(offset)); i < segments.count(); i++) {
            if (segments.baseOffset(i) >= limitOffset) {
                break;
            }
            Segment segment = segments.get(i, indexIntervalBytes);
            int start = segment.positionOf(offset);
            if (start < segment.sizeInBytes()) { // otherwise the offset is in a gap at the segment's end
                return slice(segment, start, offset, maxBytes, limitOffset, atLeastOneBatch);
            }
        }
        return new ReadOutcome.Empty(offset);
    }

    /**
     * Like {@link #findBatches}, but skips leading batches without records, if records follow. KafkaJS, and a client of the
     * legacy formats, which have no empty batches, would never get past them.
     */
    private ReadOutcome findRecords(
            long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch, int indexIntervalBytes)
            throws IOException {
        @Nullable
        ReadOutcome found = readFromFirst(
                batch -> batch.recordCount() > 0, offset, maxBytes, limitOffset, atLeastOneBatch, indexIntervalBytes);
        return found == null ? findBatches(offset, maxBytes, limitOffset, atLeastOneBatch, indexIntervalBytes) : found;
    }

    private ReadOutcome findMessages(
            long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch, int indexIntervalBytes)
            throws IOException {
        @Nullable
        ReadOutcome found = readFromFirst(
                batch -> batch.recordCount() > 0 && !batch.isControl(),
                offset,
                maxBytes,
                limitOffset,
                atLeastOneBatch,
                indexIntervalBytes);
        return found == null ? new ReadOutcome.Empty(limitOffset) : found;
    }

    /** Returns null if no matching batch precedes the limit. */
    private @Nullable ReadOutcome readFromFirst(
            Predicate<RecordBatchView> filter,
            long offset,
            int maxBytes,
            long limitOffset,
            boolean atLeastOneBatch,
            int indexIntervalBytes)
            throws IOException {
        for (int i = Math.max(0, segments.floor(offset)); i < segments.count(); i++) {
            if (segments.baseOffset(i) >= limitOffset) {
                break;
            }
            Segment segment = segments.get(i, indexIntervalBytes);
            HeaderScan scan = segment.headersFrom(segment.positionOf(offset));
            while (scan.next() && scan.header().lastOffset() < limitOffset) {
                if (filter.test(scan.header())) {
                    return slice(segment, (int) scan.position(), offset, maxBytes, limitOffset, atLeastOneBatch);
                }
            }
        }
        return null;
    }

    private List<AbortedTransaction> findAborted(long from, long to, int indexIntervalBytes) throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        for (int i = Math.max(0, segments.floor(from)); i < segments.count(); i++) {
            @Nullable AbortedSummary known = segments.aborts(i);
            long stable = known != null && known.firstOffset() >= to
                    ? known.lastStableOffset()
                    : addAborted(found, i, segments.get(i, indexIntervalBytes).aborted(), from, to);
            if (stable >= to) {
                break; // Every transaction that ended later began after the requested range.
            }
        }
        return found;
    }

    /**
     * Collects the aborted transactions of segment {@code i}. Returns the last stable offset at the marker where it
     * stopped.
     */
    private long addAborted(List<AbortedTransaction> found, int i, TransactionIndex index, long from, long to)
            throws IOException {
        int start = index.firstEndingFrom(from);
        long first = AbortedSummary.NONE.firstOffset();
        long stable = AbortedSummary.NONE.lastStableOffset();
        int entry = start;
        for (; entry < index.count() && stable < to; entry++) {
            AbortedTransaction transaction = index.get(entry);
            if (transaction.firstOffset() < to) {
                found.add(transaction);
            }
            first = Math.min(first, transaction.firstOffset());
            stable = Math.max(stable, transaction.lastStableOffset());
        }
        if (start == 0 && entry == index.count()) {
            segments.cacheAborted(i, new AbortedSummary(first, stable));
        }
        return stable;
    }

    private ReadOutcome slice(
            Segment segment, int start, long offset, int maxBytes, long limitOffset, boolean atLeastOneBatch)
            throws IOException {
        int end = segment.positionOf(limitOffset);
        if (end - start > maxBytes) {
            end = segment.boundaryAtMost(start, start + Math.max(0, maxBytes));
            if (end == start && atLeastOneBatch) {
                HeaderScan first = segment.headersFrom(start);
                end = first.next() ? (int) first.nextPosition() : start;
            }
        }
        if (end <= start) {
            return new ReadOutcome.Empty(offset);
        }
        long next = end == segment.sizeInBytes()
                ? segment.nextOffset()
                : segment.offsetAt(end, Math.min(limitOffset, segment.nextOffset()));
        return new LogSlice(segment.log().readable(start).retain(), start, end - start, offset, next, epochs.copy());
    }

    /**
     * A summary of the aborted transactions that end in a sealed segment, so that most reads need not open its transaction
     * index.
     *
     * @param firstOffset the first offset of the earliest one
     * @param lastStableOffset the highest last stable offset at any of their markers
     */
    record AbortedSummary(long firstOffset, long lastStableOffset) {
        static final AbortedSummary NONE = new AbortedSummary(Long.MAX_VALUE, -1);
    }
}
