package io.odradek.log.batch;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a stored batch once, in the memory of one decompressed block. It can therefore read every batch that a leader
 * accepts. Not thread-safe.
 *
 * <p>{@link #next} and the methods that read throw {@link MalformedRecordException} if the records do not match the batch header.
 */
public final class RecordStream implements AutoCloseable {
    /** Bounds the time for a batch that was never validated, because 1 MB can decompress to 30 GB. */
    private static final int BYTES_MAX = Math.max(256 << 20, Codecs.MAX_DECOMPRESSED_BYTES);

    private final RecordBatchView batch;
    private final RecordInput in = new RecordInput();
    private int index = -1;
    private long recordEnd;
    private long offset;
    private long timestamp;

    /** @param batch must not move to another batch while this is in use */
    public RecordStream(RecordBatchView batch) {
        this.batch = batch;
    }

    /** Moves to the next record; false after the last. */
    public boolean next() {
        if (index + 1 >= batch.recordCount()) {
            return false;
        }
        if (++index > 0) {
            var _ = in.skip(remaining(), recordEnd);
        } else if (batch.isCompressed()) {
            in.openCompressed(
                    batch, Lz4Frames.Dialect.STORED, new BoundedByteArray(0, Codecs.MAX_DECOMPRESSED_BYTES), BYTES_MAX);
        } else {
            in.openUncompressed(batch);
        }
        int size = in.readInt();
        recordEnd = in.position() + size;
        var _ = in.readByte(); // The attributes are unused.
        timestamp = batch.baseTimestamp() + in.readLong();
        offset = batch.baseOffset() + in.readInt();
        require(in.position() < recordEnd);
        return true;
    }

    public long offset() {
        return offset;
    }

    /** The timestamp that consumers see. */
    public long timestamp() {
        return batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : timestamp;
    }

    /** The unread bytes of the record: its key, value and headers, or 0 once they are read. */
    public int remaining() {
        return (int) (recordEnd - in.position());
    }

    /** Reads the rest of the record into memory of its own. */
    public LogRecord readRecord() {
        ByteBuffer rest = in.read(remaining());
        try {
            var record = new LogRecord(
                    offset, timestamp(), Varints.readField(rest), Varints.readField(rest), RecordHeaders.read(rest));
            require(!rest.hasRemaining());
            return record;
        } catch (BufferUnderflowException e) {
            throw new MalformedRecordException("a record ends before its last field", e);
        }
    }

    /** Reads the rest of the record, and keeps only its {@link DeliveryHeader}. */
    public long readDeliveryTimeMs() {
        require(in.skip(in.readInt(), recordEnd)); // The key.
        require(in.skip(in.readInt(), recordEnd)); // The value.
        long timeMs = DeliveryHeader.NONE;
        for (int headers = in.readInt(); headers > 0; headers--) {
            @Nullable ByteBuffer key = readShortField();
            @Nullable ByteBuffer value = readShortField();
            if (key != null
                    && DeliveryHeader.isName(StandardCharsets.UTF_8.decode(key).toString())) {
                timeMs = DeliveryHeader.parse(value);
            }
        }
        require(remaining() == 0);
        return timeMs;
    }

    /** Null unless it is short enough to be a part of a {@link DeliveryHeader}. */
    private @Nullable ByteBuffer readShortField() {
        int length = in.readInt();
        require(length <= remaining());
        if (length > 0 && length <= DeliveryHeader.TEXT_BYTES_MAX) {
            return in.read(length);
        }
        var _ = in.skip(length, recordEnd);
        return null;
    }

    /** Reads all further records. Like share groups, it finds no delay from a malformed record on. */
    public long readLatestDeliveryTimeMs() {
        long latestMs = DeliveryHeader.NONE;
        try {
            while (next()) {
                latestMs = Math.max(latestMs, readDeliveryTimeMs());
            }
            return latestMs;
        } catch (MalformedRecordException _) {
            return latestMs;
        }
    }

    private void require(boolean fits) {
        if (!fits) {
            throw new MalformedRecordException("record " + offset + " does not match its declared size");
        }
    }

    /** The decompressed bytes so far, as a measure of the cost, even after a failure. */
    public long decodedBytes() {
        return in.decodedBytes();
    }

    @Override
    public void close() {
        in.close();
    }
}
