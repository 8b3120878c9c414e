package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Makes messages of format 0 or 1 of record batches, for clients before 0.11. Pure, and
 * thread-safe: all state is in the call.
 *
 * <p>Every record becomes a message of its own, uncompressed, whatever the batch's codec: so a
 * client starts at exactly the offset it asks for, gets as much as it has room for even of a batch
 * that is larger, and reads codecs that it has never heard of. Headers, control batches and what
 * producers say of themselves have no place in these formats and are left out.
 */
public final class DownConversion {

    /** What one batch may unpack to. */
    public static final int UNPACKED_BYTES_MAX = 64 << 20;

    /**
     * @param messages a message set; empty when there are no records for the client
     * @param problem why it ends early, null when it does not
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
     * Converts whole batches, big-endian, from the record {@code fromOffset} on.
     *
     * @param magic 0 or 1
     * @param maxBytes where the answer ends; its first message is in it however large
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
                    throw new MalformedRecordException("its checksum does not fit");
                }
                hasSpace = batch.isControl()
                        || batch.lastOffset() < fromOffset
                        || conversion.add(batch, fromOffset, maxDecompressedBytes);
            }
            @Nullable
            BatchProblem corruption = cursor.isMalformed()
                    ? new BatchProblem(RejectReason.CORRUPT, "a batch with an impossible size")
                    : null;
            return new Converted(conversion.out.view(), corruption);
        } catch (MalformedRecordException e) {
            return new Converted(
                    conversion.out.view(), new BatchProblem(e.reason(), cursor.view() + ": " + e.getMessage()));
        }
    }

    /** False when there was no room for all of it. */
    private boolean add(RecordBatchView batch, long from, int maxDecompressedBytes) {
        boolean logAppendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        RecordIterator records = new RecordIterator(batch, maxDecompressedBytes);
        while (records.hasNext()) {
            LogRecord record = records.next();
            if (record.offset() >= from && !add(record, logAppendTime)) {
                return false;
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
