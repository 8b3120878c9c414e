package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Down-converts record batches to message format v0 or v1, for clients before 0.11. Pure and thread-safe.
 *
 * <p>Every record becomes a separate uncompressed message, whatever the batch's codec. A client can therefore start at
 * exactly its fetch offset, receive part of a batch that exceeds its fetch size, and read data in codecs that it does
 * not support. Headers, control batches and producer fields do not exist in these formats and are dropped.
 */
public final class DownConversion {

    /** The maximum decompressed size of one record. */
    public static final int UNPACKED_BYTES_MAX = 64 << 20;

    /**
     * The result of a conversion.
     *
     * @param messages a message set; empty if there are no records for the client
     * @param problem why the conversion stopped early, or null
     */
    public record Converted(ByteBuffer messages, @Nullable BatchProblem problem) {}

    private final CRC32 crc = new CRC32();
    private final byte magic;
    private final int maxBytes;
    private final BoundedByteArray out;

    private DownConversion(byte magic, int maxBytes, int sourceBytes) {
        this.magic = magic;
        this.maxBytes = maxBytes;
        int expectedBytes = Math.min(maxBytes, sourceBytes + sourceBytes / 2);
        this.out = new BoundedByteArray(Math.max(256, expectedBytes), Integer.MAX_VALUE - 64);
    }

    /**
     * Converts complete big-endian batches, starting with the record at {@code fromOffset}.
     *
     * @param magic 0 or 1
     * @param maxBytes the size limit of the result; the first message is included even if it is larger
     * @param maxDecompressedBytes for one record of a compressed batch
     */
    public static Converted convert(
            ByteBuffer batches, long fromOffset, byte magic, int maxBytes, int maxDecompressedBytes) {
        DownConversion conversion = new DownConversion(magic, maxBytes, batches.remaining());
        BatchCursor cursor = new BatchCursor(batches);
        try {
            boolean hasSpace = true;
            while (hasSpace && cursor.next()) {
                RecordBatchView batch = cursor.view();
                if (batch.magic() != BatchFormat.CURRENT_MAGIC || !batch.isCrcValid()) {
                    throw new MalformedRecordException("its checksum does not match");
                }
                hasSpace = batch.isControl()
                        || batch.lastOffset() < fromOffset
                        || conversion.add(batch, fromOffset, maxDecompressedBytes);
            }
            @Nullable
            BatchProblem corruption =
                    cursor.isMalformed() ? new BatchProblem(RejectReason.CORRUPT, "a batch has an invalid size") : null;
            return new Converted(conversion.out.view(), corruption);
        } catch (MalformedRecordException e) {
            return new Converted(
                    conversion.out.view(), new BatchProblem(e.reason(), cursor.view() + ": " + e.getMessage()));
        }
    }

    /** Returns false if the batch did not fit completely. */
    private boolean add(RecordBatchView batch, long from, int maxDecompressedBytes) {
        boolean logAppendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        try (RecordStream records = new RecordStream(batch)) {
            while (records.next()) {
                if (records.offset() < from) {
                    continue;
                }
                if (batch.isCompressed() && records.remaining() > maxDecompressedBytes) {
                    throw MalformedRecordException.tooLarge(maxDecompressedBytes);
                }
                if (!add(records.readRecord(), logAppendTime)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean add(LogRecord record, boolean logAppendTime) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        long bytes = MessageFormat.emptyEntryBytes(magic)
                + (key == null ? 0L : key.remaining())
                + (value == null ? 0L : value.remaining());
        if (bytes > maxBytes - (long) out.size() && out.size() > 0) {
            return false;
        }
        int size = Math.toIntExact(bytes);
        int start = out.size();
        ByteBuffer entry = ByteBuffer.wrap(out.reserve(size), start, size).slice();
        entry.putLong(record.offset());
        entry.putInt(size - MessageFormat.PREFIX);
        entry.putInt(0);
        entry.put(magic);
        if (magic == MessageFormat.MAGIC_V0) {
            entry.put((byte) 0);
        } else {
            entry.put(logAppendTime ? (byte) MessageFormat.LOG_APPEND_TIME_BIT : 0);
            entry.putLong(record.timestamp());
        }
        put(entry, key);
        put(entry, value);
        crc.reset();
        crc.update(entry.slice(MessageFormat.MAGIC, size - MessageFormat.MAGIC));
        entry.putInt(MessageFormat.CRC, (int) crc.getValue());
        out.advance(size);
        return true;
    }

    private static void put(ByteBuffer entry, @Nullable ByteBuffer field) {
        if (field == null) {
            entry.putInt(-1);
        } else {
            entry.putInt(field.remaining());
            entry.put(field);
        }
    }
}
