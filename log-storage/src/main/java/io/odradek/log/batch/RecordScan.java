package io.odradek.log.batch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.DataFormatException;
import org.jspecify.annotations.Nullable;

/**
 * Validates the records of a batch without allocating objects for them: sizes must add up, and offset deltas must be 0, 1, 2, and so on.
 * Compressed records are scanned as they are decompressed, one block at a time. Retains what it has found in the last batch.
 * Not thread-safe.
 */
final class RecordScan {
    /** Limits the size of the response. */
    static final int MAX_REPORTED = 1000;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private static final int INT_BYTES_MAX = 5;
    private static final int LONG_BYTES_MAX = 10;

    /** The current block, of which {@link #at} to {@link #end} is unread. */
    private ByteBuffer in = NOTHING;

    private int at;
    private int end;

    /** Where the current block begins among the decompressed bytes. */
    private int blockStart;

    private @Nullable Blocks blocks;
    private long maxTimestamp;
    private long refusedTimestamp;
    private int largestRecord;

    private List<Integer> withoutKey = List.of();
    private List<Integer> outOfTime = List.of();

    private record Blocks(Codecs.Decoder decoder, BoundedByteArray buffer) {}

    /** Scans an uncompressed batch. Returns a description of the problem, or null if the batch is well-formed. */
    @Nullable
    String scan(RecordBatchView batch, BatchRules rules, long nowMs) {
        in = batch.buffer();
        at = batch.position() + BatchFormat.RECORDS;
        end = batch.position() + batch.sizeInBytes();
        blockStart = 0;
        try {
            return scanRecords(batch, rules, nowMs);
        } catch (IOException | DataFormatException e) {
            return e.getMessage();
        } finally {
            in = NOTHING;
        }
    }

    /**
     * Scans a compressed batch, with the same result.
     *
     * @param buffer holds one block; its maximum size limits all blocks together
     * @throws MalformedRecordException if the records cannot be decompressed within that size
     */
    @Nullable
    String scanCompressed(RecordBatchView batch, BatchRules rules, long nowMs, BoundedByteArray buffer) {
        at = 0;
        end = 0;
        blockStart = 0;
        try {
            return Codecs.decode(
                            batch.compression(), Repacking.recordsOf(batch), Lz4Frames.Dialect.PRODUCED, decoder -> {
                                blocks = new Blocks(decoder, buffer);
                                return Optional.ofNullable(scanRecords(batch, rules, nowMs));
                            })
                    .orElse(null);
        } finally {
            in = NOTHING;
            blocks = null;
        }
    }

    private @Nullable String scanRecords(RecordBatchView batch, BatchRules rules, long nowMs)
            throws IOException, DataFormatException {
        maxTimestamp = BatchFormat.NO_TIMESTAMP;
        largestRecord = 0;

        withoutKey = List.of();
        outOfTime = List.of();
        int count = batch.recordCount();
        long baseTimestamp = batch.baseTimestamp();
        for (int i = 0; i < count; i++) {
            int size = readInt();
            long recordEnd = position() + size;
            var _ = readByte();
            long timestamp = baseTimestamp + readVarint(LONG_BYTES_MAX);
            int offsetDelta = readInt();
            if (offsetDelta != i) {
                return "record " + i + " has offset delta " + offsetDelta;
            }
            int keyLength = readInt();
            if (!skip(keyLength, recordEnd) || !skip(readInt(), recordEnd)) {
                return "record " + i + " has a key or value that is longer than the record";
            }
            int headers = readInt();
            if (headers < 0 || headers > recordEnd - position()) {
                return "record " + i + " declares " + headers + " headers";
            }
            for (int h = 0; h < headers; h++) {
                int headerKey = readInt();
                if (headerKey < 0 || !skip(headerKey, recordEnd) || !skip(readInt(), recordEnd)) {
                    return "record " + i + " has a header that is longer than the record";
                }
            }
            if (position() != recordEnd) {
                return "record " + i + " does not match its declared size";
            }
            maxTimestamp = Math.max(maxTimestamp, timestamp);
            largestRecord = Math.max(largestRecord, size);
            if (keyLength < 0 && rules.keyRequired()) {
                withoutKey = with(withoutKey, i);
            }
            if (rules.refusesTimestamp(timestamp, nowMs)) {
                refusedTimestamp = timestamp;
                outOfTime = with(outOfTime, i);
            }
        }
        return at < end || nextBlock() ? "more bytes follow the last of " + count + " records" : null;
    }

    private static List<Integer> with(List<Integer> found, int index) {
        List<Integer> all = found.isEmpty() ? new ArrayList<>() : found;
        if (all.size() < MAX_REPORTED) {
            all.add(index);
        }
        return all;
    }

    private long position() {
        return (long) blockStart + at;
    }

    private int readInt() throws IOException, DataFormatException {
        long value = readVarint(INT_BYTES_MAX);
        if (value != (int) value) {
            throw new DataFormatException("a number in a record has more than 32 bits");
        }
        return (int) value;
    }

    private long readVarint(int bytesMax) throws IOException, DataFormatException {
        long zigzag = 0;
        for (int i = 0; i < bytesMax; i++) {
            byte next = readByte();
            zigzag |= (next & 0x7fL) << (7 * i);
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        throw new DataFormatException("a number in a record is longer than " + bytesMax + " bytes");
    }

    private byte readByte() throws IOException, DataFormatException {
        if (at == end) {
            requireBlock();
        }
        return in.get(at++);
    }

    private boolean skip(int length, long recordEnd) throws IOException, DataFormatException {
        if (length > recordEnd - position()) {
            return false;
        }
        int left = Math.max(0, length);
        while (left > end - at) {
            left -= end - at;
            requireBlock();
        }
        at += left;
        return true;
    }

    private void requireBlock() throws IOException, DataFormatException {
        if (!nextBlock()) {
            throw new DataFormatException("a record ends before its last field");
        }
    }

    private boolean nextBlock() throws IOException, DataFormatException {
        if (blocks == null) {
            return false;
        }
        BoundedByteArray buffer = blocks.buffer;
        buffer.clear();
        while (buffer.size() == 0) {
            if (!blocks.decoder.next(buffer)) {
                return false;
            }
        }
        blockStart += end;
        in = buffer.view();
        at = 0;
        end = buffer.size();
        if (decompressedBytes() > buffer.maxSize()) {
            throw MalformedRecordException.tooLarge(buffer.maxSize());
        }
        return true;
    }

    /** What the scan of a compressed batch has decompressed, even if it has failed. */
    long decompressedBytes() {
        return (long) blockStart + end;
    }

    long maxTimestamp() {
        return maxTimestamp;
    }

    int largestRecord() {
        return largestRecord;
    }

    /** Why the topic does not accept the well-formed records; null if it does. */
    @Nullable
    BatchProblem violation(BatchRules rules, long nowMs) {
        if (!withoutKey.isEmpty()) {
            return new BatchProblem(
                    RejectReason.INVALID_RECORD,
                    "A compacted topic does not accept records without a key",
                    List.copyOf(withoutKey));
        }
        return outOfTime.isEmpty() ? null : rules.timestampProblem(refusedTimestamp, nowMs, List.copyOf(outOfTime));
    }
}
