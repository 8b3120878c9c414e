package io.odradek.log.batch;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Iterates over the records of one batch, decompressing it if necessary. Used by coordinators, tools, timestamp lookups
 * and format conversion.
 *
 * <p>Throws {@link MalformedRecordException} if the records do not match the batch header.
 */
public final class RecordIterator implements Iterator<LogRecord> {

    private final long baseOffset;
    private final long baseTimestamp;
    private final long appendTimestamp;
    private final boolean appendTime;
    private final ByteBuffer in;
    private int left;

    /** {@code maxBytes} limits the decompressed size of a compressed batch. */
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

    /** Returns the decompressed size of all records. */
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
            throw new MalformedRecordException(
                    "a record has an invalid size of " + size + " bytes with " + in.remaining() + " bytes remaining");
        }
        int end = in.position() + size;
        in.get(); // attributes, unused
        long timestamp = baseTimestamp + Varints.readLong(in);
        long offset = baseOffset + Varints.readInt(in);
        ByteBuffer key = Varints.readField(in);
        ByteBuffer value = Varints.readField(in);
        List<LogRecord.Header> headers = RecordHeaders.read(in);
        if (in.position() != end) {
            throw new MalformedRecordException("record " + offset + " does not match its declared size");
        }
        return new LogRecord(offset, appendTime ? appendTimestamp : timestamp, key, value, headers);
    }
}
