package io.odradek.log.remote;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TimestampType;
import io.odradek.log.partition.BatchTimeLookup;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.partition.TimestampedOffset;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The verified batches of one block, in memory. Immutable and thread-safe. */
public final class Block {
    private final Footer footer;
    private final int index;
    private final ByteBuffer bytes;

    /** The position of each batch, and then the size of the block. */
    private final int[] positions;

    private Block(Footer footer, int index, ByteBuffer bytes, int[] positions) {
        this.footer = footer;
        this.index = index;
        this.bytes = bytes;
        this.positions = positions;
    }

    /** Verifies the checksums of the block and of each batch, and their offsets. Keeps {@code content} without a copy. */
    public static Block decode(Footer footer, int index, ByteBuffer content) {
        BlockInfo info = footer.blocks().get(index);
        String key = footer.object().key();
        if (content.remaining() != info.size() || Frame.crc(content) != info.crc()) {
            throw Frame.corrupt(key, "the checksum of the block at byte " + info.position() + " does not match");
        }
        IntStream.Builder positions = IntStream.builder();
        var batches = new BatchCursor(content.slice());
        long next = info.baseOffset();
        while (batches.next()) {
            RecordBatchView batch = batches.view();
            if (!isValid(batch, next) || (batch.position() == 0 && batch.baseOffset() != next)) {
                throw Frame.corrupt(key, "the batch at byte " + (info.position() + batch.position()) + " is invalid");
            }
            positions.add(batch.position());
            next = batch.nextOffset();
        }
        if (batches.remaining() > 0 || next != info.endOffset()) {
            throw Frame.corrupt(key, "the block at byte " + info.position() + " does not match the footer");
        }
        return new Block(
                footer,
                index,
                content.slice(),
                positions.add(info.size()).build().toArray());
    }

    /** Whether a complete batch is intact and begins at or after {@code offset}. */
    static boolean isValid(RecordBatchView batch, long offset) {
        return batch.magic() == BatchFormat.CURRENT_MAGIC
                && batch.baseOffset() >= offset
                && batch.lastOffsetDelta() >= 0
                && batch.nextOffset() > batch.baseOffset()
                && batch.isCrcValid();
    }

    public Footer footer() {
        return footer;
    }

    public BlockInfo info() {
        return footer.blocks().get(index);
    }

    /** All batches, without a copy; not to be modified. */
    public ByteBuffer batches() {
        return bytes.duplicate();
    }

    /** An estimate, for a cache's budget; without the footer. */
    public long heapBytes() {
        return 128L + bytes.limit() + (long) Integer.BYTES * positions.length;
    }

    /**
     * Reads as {@code PartitionLog.read} does from a segment. Returns empty if no batch of this block from
     * {@code offset} on both suits {@code mode} and ends below the limit.
     *
     * @param retain called if the result is a slice; what it returns runs when that is closed
     */
    public Optional<ReadOutcome> read(
            ReadMode mode,
            long offset,
            int maxBytes,
            long limitOffset,
            boolean atLeastOneBatch,
            Supplier<Runnable> retain) {
        var view = new RecordBatchView();
        int limit = batchIndex(limitOffset, view);
        int first = batchIndex(offset, view);
        while (first < limit && !mode.accepts(batch(first, view))) {
            first++;
        }
        if (first >= limit) {
            return Optional.empty();
        }
        int start = positions[first];
        int tooLarge = Search.first(limit, i -> positions[i + 1] - start > Math.max(0, maxBytes));
        int end = Math.max(tooLarge, atLeastOneBatch ? first + 1 : first);
        if (end == first) {
            return Optional.of(new ReadOutcome.Empty(offset));
        }
        long next = end < batchCount() ? batch(end, view).baseOffset() : followingOffset();
        return Optional.of(LogSlice.inMemory(
                bytes.slice(start, positions[end] - start), offset, Math.min(next, limitOffset), retain.get()));
    }

    /** The first record from {@code from} on whose timestamp is at least {@code timestamp}. May decompress batches. */
    Optional<TimestampedOffset> firstReaching(long timestamp, long from) {
        var view = new RecordBatchView();
        Optional<TimestampedOffset> found = Optional.empty();
        for (int i = batchIndex(from, view); i < batchCount() && found.isEmpty(); i++) {
            if (batch(i, view).maxTimestamp() >= timestamp) {
                found = BatchTimeLookup.firstReaching(view, timestamp, from, footer::epochAt);
            }
        }
        return found;
    }

    /** The first batch from {@code from} on whose log append time is after {@code timeMs}. */
    public Optional<TimestampedOffset> firstAppendedAfter(long timeMs, long from) {
        var view = new RecordBatchView();
        for (int i = batchIndex(from, view); i < batchCount(); i++) {
            if (batch(i, view).maxTimestamp() > timeMs && view.timestampType() == TimestampType.LOG_APPEND_TIME) {
                return Optional.of(BatchTimeLookup.startOf(view, footer::epochAt));
            }
        }
        return Optional.empty();
    }

    /** The largest timestamp from {@code from} on, or -1. May decompress a batch. */
    long largestTimestamp(long from) {
        var view = new RecordBatchView();
        long largest = BatchFormat.NO_TIMESTAMP;
        for (int i = batchIndex(from, view); i < batchCount(); i++) {
            if (batch(i, view).baseOffset() < from) {
                largest = BatchTimeLookup.largestFrom(view, from);
            } else if (view.recordCount() > 0) {
                largest = Math.max(largest, view.maxTimestamp());
            }
        }
        return largest;
    }

    /** Where the next block begins, or the object ends. */
    private long followingOffset() {
        List<BlockInfo> blocks = footer.blocks();
        return index + 1 < blocks.size()
                ? blocks.get(index + 1).baseOffset()
                : footer.object().endOffset();
    }

    private int batchCount() {
        return positions.length - 1;
    }

    /** The first batch whose last offset is at least {@code offset}. */
    private int batchIndex(long offset, RecordBatchView view) {
        return Search.first(batchCount(), i -> batch(i, view).lastOffset() >= offset);
    }

    private RecordBatchView batch(int i, RecordBatchView view) {
        return view.wrap(bytes, positions[i]);
    }
}
