package io.odradek.log.batch;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the plain records of a batch without making objects of them: sizes add up, offset deltas
 * count 0, 1, 2, ... Confined; keeps what the last batch it saw is judged by.
 */
final class RecordScan {

    private long maxTimestamp;
    private long minTimestamp;
    private boolean hasNullKey;

    /** Returns what is wrong, or null. */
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
                return "record " + i + " claims " + size + " bytes, " + in.remaining() + " are left";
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
                return "record " + i + " claims " + headers + " headers";
            }
            for (int h = 0; h < headers; h++) {
                int headerKey = Varints.readInt(in);
                if (headerKey < 0 || !skip(in, headerKey, end) || !skip(in, Varints.readInt(in), end)) {
                    return "record " + i + " has a header that is longer than the record";
                }
            }
            if (in.position() != end) {
                return "record " + i + " does not end where its size says";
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

    /** Whether any had no key. */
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
