package io.odradek.log.batch;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Reads the records of one batch, unpacking it when it is compressed. For coordinators, tools,
 * look-ups by time, and batches that cannot be taken or sent as they are.
 *
 * <p>Throws {@link MalformedRecordException} where the bytes are not what the header says.
 */
public final class RecordIterator implements Iterator<LogRecord> {

    private final long baseOffset;
    private final long baseTimestamp;
    private final long appendTimestamp;
    private final boolean appendTime;
    private final ByteBuffer in;
    private int left;

    /** {@code maxBytes} bounds what a compressed batch may unpack to. */
    public RecordIterator(RecordBatchView batch, int maxBytes) {
        if (!Compression.isKnown(batch.compressionId())) {
            throw new MalformedRecordException("unknown compression " + batch.compressionId());
        }
        baseOffset = batch.baseOffset();
        baseTimestamp = batch.baseTimestamp();
        appendTimestamp = batch.maxTimestamp();
        appendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        left = batch.recordCount();
        ByteBuffer compressed =
                batch.buffer().slice(batch.position() + BatchFormat.RECORDS, batch.sizeInBytes() - BatchFormat.RECORDS);
        in = Codecs.decompress(batch.compression(), compressed, maxBytes);
    }

    /** The size of all its records, unpacked. */
    public int unpackedBytes() {
        return in.limit();
    }

    @Override
    public boolean hasNext() {
        return left > 0;
    }

    @Override
    public LogRecord next() {
        if (left <= 0) {
            throw new NoSuchElementException();
        }
        left--;
        try {
            return read();
        } catch (BufferUnderflowException e) {
            throw new MalformedRecordException("a record ends before its last field", e);
        }
    }

    private LogRecord read() {
        int size = Varints.readInt(in);
        if (size < 0 || size > in.remaining()) {
            throw new MalformedRecordException("a record of " + size + " bytes with " + in.remaining() + " left");
        }
        int end = in.position() + size;
        in.get(); // attributes, unused
        long timestamp = baseTimestamp + Varints.readLong(in);
        long offset = baseOffset + Varints.readInt(in);
        ByteBuffer key = Varints.readField(in);
        ByteBuffer value = Varints.readField(in);
        List<LogRecord.Header> headers = RecordHeaders.read(in);
        if (in.position() != end) {
            throw new MalformedRecordException("record " + offset + " does not end where its size says");
        }
        return new LogRecord(offset, appendTime ? appendTimestamp : timestamp, key, value, headers);
    }
}
