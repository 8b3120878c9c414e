package io.odradek.broker.validation;

import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordFieldCursor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the records of all batches that a request has for one partition, and can be suspended between any two.
 * Not thread-safe.
 */
final class RecordWalk {
    private static final byte[] KEY_HEADER = "__key_schema_id".getBytes(StandardCharsets.UTF_8);
    private static final byte[] VALUE_HEADER = "__value_schema_id".getBytes(StandardCharsets.UTF_8);

    private final ByteBuffer batches;
    private final int decompressedBytesMax;
    private final RecordBatchView batch = new RecordBatchView();
    private int nextBatchAt;
    private int batchCount;
    private @Nullable RecordFieldCursor cursor;
    private @Nullable ByteBuffer records;
    private @Nullable BatchProblem problem;

    RecordWalk(ByteBuffer batches, int decompressedBytesMax) {
        this.batches = batches.slice();
        this.decompressedBytesMax = decompressedBytesMax;
    }

    /** Moves to the next record. False after the last one, or if there is a {@link #problem}. */
    boolean next() {
        try {
            while (cursor == null || !cursor.next(records())) {
                if (nextBatchAt == batches.limit() || !openBatch()) {
                    return false;
                }
            }
            return true;
        } catch (MalformedRecordException e) {
            problem = new BatchProblem(e.reason(), "The record batch was rejected: " + e.getMessage());
            return false;
        }
    }

    private boolean openBatch() {
        problem = BatchValidator.checkProducedHeader(batch.wrap(batches, nextBatchAt), batches.limit() - nextBatchAt);
        if (problem != null) {
            return false;
        }
        nextBatchAt += batch.sizeInBytes();
        batchCount++;
        cursor = new RecordFieldCursor(batch, KEY_HEADER, VALUE_HEADER);
        records = null;
        return true;
    }

    /** The fields of the current record, as positions in {@link #records}. */
    RecordFieldCursor fields() {
        return Objects.requireNonNull(cursor);
    }

    /** The current batch's records. Decompresses them if no copy is retained. */
    ByteBuffer records() {
        if (records == null) {
            records = RecordFieldCursor.recordsOf(batch, decompressedBytesMax);
        }
        return records;
    }

    /** Why the remaining records cannot be read; null if they can. */
    @Nullable
    BatchProblem problem() {
        return problem;
    }

    /** After the last record: whether {@link #records} holds all of them. */
    boolean isSingleBatch() {
        return batchCount == 1;
    }

    /** Whether {@link #records} would have to decompress the current batch again. */
    boolean hasDroppedCopy() {
        return cursor != null && records == null && problem == null;
    }

    /** The heap that the decompressed copy takes; 0 if there is none. */
    @SuppressWarnings("ByteBufferBackingArray") // The whole array is retained, whatever part the buffer covers.
    int copyBytes() {
        return records != null && batch.isCompressed() ? records.array().length : 0;
    }

    void dropCopy() {
        records = null;
    }
}
