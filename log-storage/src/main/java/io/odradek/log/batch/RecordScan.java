package io.odradek.log.batch;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Validates the records of an uncompressed batch without allocating objects: sizes must add up and offset deltas must
 * be 0, 1, 2, and so on. Retains the timestamp range and key information of the last batch scanned. Not thread-safe.
 */
final class RecordScan {

    private long maxTimestamp;
    private long minTimestamp;
    private boolean hasNullKey;

    /** Returns a description of the problem, or null if the batch is valid. */
    @Nullable
    String scan(RecordBatchView batch) {
        ByteBuffer buffer = batch.buffer();
        int position = buffer.position();
        int limit = buffer.limit();
        int end = batch.position() + batch.sizeInBytes();
        try {
            buffer.limit(end).position(batch.position() + BatchFormat.RECORDS);
            return scan(buffer, batch.recordCount(), batch.baseTimestamp());
        } catch (BufferUnderflowException | MalformedRecordException e) {
            return "a record ends before its last field";
        } finally {
            buffer.limit(limit).position(position);
        }
    }

    private @Nullable String scan(ByteBuffer in, int count, long baseTimestamp) {
        hasNullKey = false;
        maxTimestamp = BatchFormat.NO_TIMESTAMP;
        minTimestamp = Long.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            int size = Varints.readInt(in);
            if (size < 0 || size > in.remaining()) {
                return "record " + i + " declares " + size + " bytes, but only " + in.remaining() + " remain";
            }
            int end = in.position() + size;
            in.get();
            long timestamp = baseTimestamp + Varints.readLong(in);
            int offsetDelta = Varints.readInt(in);
            if (offsetDelta != i) {
                return "record " + i + " has offset delta " + offsetDelta;
            }
            int keyLength = Varints.readInt(in);
            hasNullKey |= keyLength < 0;
            if (!skip(in, keyLength, end) || !skip(in, Varints.readInt(in), end)) {
                return "record " + i + " has a key or value that is longer than the record";
            }
            int headers = Varints.readInt(in);
            if (headers < 0 || headers > end - in.position()) {
                return "record " + i + " declares " + headers + " headers";
            }
            for (int h = 0; h < headers; h++) {
                int headerKey = Varints.readInt(in);
                if (headerKey < 0 || !skip(in, headerKey, end) || !skip(in, Varints.readInt(in), end)) {
                    return "record " + i + " has a header that is longer than the record";
                }
            }
            if (in.position() != end) {
                return "record " + i + " does not match its declared size";
            }
            maxTimestamp = Math.max(maxTimestamp, timestamp);
            minTimestamp = Math.min(minTimestamp, timestamp);
        }
        return in.hasRemaining() ? in.remaining() + " bytes follow the last of " + count + " records" : null;
    }

    private static boolean skip(ByteBuffer in, int length, int end) {
        if (length > end - in.position()) {
            return false;
        }
        if (length > 0) {
            in.position(in.position() + length);
        }
        return true;
    }

    /** Returns whether any record had no key. */
    boolean hasNullKey() {
        return hasNullKey;
    }

    long maxTimestamp() {
        return maxTimestamp;
    }

    long minTimestamp() {
        return minTimestamp;
    }
}
