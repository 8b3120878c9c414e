package io.odradek.log.batch;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the records of one batch as raw bytes, decompressing the batch if necessary, without allocating record
 * objects. Used by compaction, which only inspects keys and copies the rest. Not thread-safe.
 *
 * <p>Throws {@link MalformedRecordException} if the records do not match the batch header.
 */
public final class RawRecordCursor {

    private final long baseOffset;
    private final long baseTimestamp;
    private final int count;
    private final ByteBuffer in;
    private final int recordBytes;
    private int index = -1;
    private int start;
    private int end;
    private int afterTimestamp;
    private byte attributes;
    private long timestamp;
    private long offset;
    private int keyAt;
    private int keyLength;
    private boolean tombstone;

    /** {@code maxBytes} limits the decompressed size of a compressed batch. */
    public RawRecordCursor(RecordBatchView batch, int maxBytes) {
        if (!Compression.isKnown(batch.compressionId())) {
            throw new MalformedRecordException("unknown compression " + batch.compressionId());
        }
        baseOffset = batch.baseOffset();
        baseTimestamp = batch.baseTimestamp();
        count = batch.recordCount();
        ByteBuffer compressed =
                batch.buffer().slice(batch.position() + BatchFormat.RECORDS, batch.sizeInBytes() - BatchFormat.RECORDS);
        in = Codecs.decompress(batch.compression(), compressed, maxBytes);
        recordBytes = in.limit();
    }

    /** The size of all records, decompressed. */
    public int recordBytes() {
        return recordBytes;
    }

    /** Moves back to before the first record. */
    public void rewind() {
        in.position(0);
        index = -1;
    }

    /** Moves to the next record; false after the last. */
    public boolean next() {
        if (index + 1 >= count) {
            return false;
        }
        index++;
        try {
            read();
            return true;
        } catch (BufferUnderflowException e) {
            throw new MalformedRecordException("a record ends before its last field", e);
        }
    }

    private void read() {
        start = in.position();
        int size = Varints.readInt(in);
        if (size < 0 || size > in.remaining()) {
            throw new MalformedRecordException(
                    "a record has an invalid size of " + size + " bytes with " + in.remaining() + " bytes remaining");
        }
        end = in.position() + size;
        attributes = in.get();
        timestamp = baseTimestamp + Varints.readLong(in);
        afterTimestamp = in.position();
        offset = baseOffset + Varints.readInt(in);
        keyLength = Varints.readInt(in);
        keyAt = in.position();
        if (keyLength > end - keyAt) {
            throw new MalformedRecordException("the key of record " + offset + " is too long");
        }
        in.position(keyAt + Math.max(0, keyLength));
        tombstone = Varints.readInt(in) < 0;
        if (in.position() > end) {
            throw new MalformedRecordException("record " + offset + " is longer than its declared size");
        }
        in.position(end);
    }

    /** Returns the current record's zero-based index in the batch. */
    public int index() {
        return index;
    }

    public long offset() {
        return offset;
    }

    /** The record's own timestamp, whatever the batch's timestamp type. */
    public long timestamp() {
        return timestamp;
    }

    /** Returns the key, which shares memory with the batch or its decompressed copy; null if there is none. */
    public @Nullable ByteBuffer key() {
        return keyLength < 0 ? null : in.slice(keyAt, keyLength);
    }

    /** Returns the value, which shares memory like the key; null for a tombstone. */
    public @Nullable ByteBuffer value() {
        try {
            in.limit(end).position(keyAt + Math.max(0, keyLength));
            return Varints.readField(in);
        } catch (BufferUnderflowException e) {
            throw new MalformedRecordException("a record ends before its last field", e);
        } finally {
            in.limit(recordBytes).position(end);
        }
    }

    /** Whether the record has no value. */
    public boolean isTombstone() {
        return tombstone;
    }

    /** The record's {@link DeliveryHeader}; none if its headers are malformed. */
    public long deliveryTimeMs() {
        try {
            in.position(keyAt + Math.max(0, keyLength));
            Varints.skipField(in);
            return DeliveryHeader.of(RecordHeaders.read(in));
        } catch (MalformedRecordException | BufferUnderflowException e) {
            return DeliveryHeader.NONE;
        } finally {
            in.position(end);
        }
    }

    /** Copies the record unchanged. */
    void copyTo(BoundedByteArray out) {
        out.put(in.slice(start, end - start));
    }

    /** Copies the record into a batch with a different base timestamp. */
    void copyTo(BoundedByteArray out, long newBaseTimestamp) {
        long delta = timestamp - newBaseTimestamp;
        Varints.write(out, 1L + Varints.size(delta) + (end - afterTimestamp));
        out.put(attributes);
        Varints.write(out, delta);
        out.put(in.slice(afterTimestamp, end - afterTimestamp));
    }
}
