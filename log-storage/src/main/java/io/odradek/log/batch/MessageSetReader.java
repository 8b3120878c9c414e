package io.odradek.log.batch;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the records of a message set in format v0 or v1, including those inside compressed wrapper messages.
 * Verifies every checksum, inner ones too. Not thread-safe. Uncompressed data is not copied.
 *
 * <p>{@link #next} throws {@link MalformedRecordException} if the message set is corrupt or not allowed. A partial last
 * message is also an error, because its producer would assume that it was written.
 */
final class MessageSetReader {

    private final CRC32 crc = new CRC32();
    private final ByteBuffer set;
    private final int maxEntryBytes;
    private int decompressionBudget;
    private int at;

    /** The decompressed wrapper message (null outside one) and the read position in it. */
    private @Nullable ByteBuffer inner;

    private int innerAt;
    private byte wrapperMagic;
    private long wrapperTimestamp;
    private boolean wrapperLogAppendTime;
    private long innerBase;
    private Compression compression = Compression.NONE;

    private long offset;
    private long timestamp;
    private boolean logAppendTime;
    private @Nullable ByteBuffer key;
    private @Nullable ByteBuffer value;

    /**
     * @param set big-endian, from its position to its limit
     * @param maxEntryBytes the maximum size of a message as received, compressed or not, including its offset and
     *     size fields
     * @param maxDecompressedBytes the maximum total decompressed size of all compressed messages
     */
    public MessageSetReader(ByteBuffer set, int maxEntryBytes, int maxDecompressedBytes) {
        this.set = set.slice();
        this.maxEntryBytes = maxEntryBytes;
        this.decompressionBudget = maxDecompressedBytes;
    }

    /** Moves to the next record; false when there is none. */
    public boolean next() {
        while (true) {
            ByteBuffer decompressed = inner;
            if (decompressed == null) {
                if (at == set.limit()) {
                    return false;
                }
                int entry = at;
                at += entryBytes(set, entry, maxEntryBytes);
                readEntry(set, entry);
                if (compression == Compression.NONE) {
                    return true;
                }
                decompressWrapper(set.get(entry + MessageFormat.MAGIC));
            } else if (innerAt < decompressed.limit()) {
                readInner(decompressed);
                return true;
            } else {
                inner = null;
            }
        }
    }

    private void readEntry(ByteBuffer in, int entry) {
        byte attributes = readVerified(in, entry);
        int codec = attributes & MessageFormat.COMPRESSION_BITS;
        if (codec > Compression.LZ4.id()) {
            throw new MalformedRecordException("message formats 0 and 1 do not support compression type " + codec);
        }
        compression = Compression.known(codec);
    }

    /** Decompresses the message just read. */
    private void decompressWrapper(byte magic) {
        ByteBuffer compressed = value;
        if (compressed == null) {
            throw new MalformedRecordException("a compressed message has no value");
        }
        ByteBuffer decompressed = Codecs.decompressLegacy(compression, magic, compressed, decompressionBudget);
        decompressionBudget -= decompressed.remaining();
        long last = -1;
        for (int i = 0; i < decompressed.limit(); ) {
            int bytes = entryBytes(decompressed, i, Integer.MAX_VALUE);
            last = decompressed.getLong(i + MessageFormat.OFFSET);
            i += bytes;
        }
        if (decompressed.limit() == 0) {
            throw new MalformedRecordException(RejectReason.INVALID_RECORD, "a compressed message contains no records");
        }
        inner = decompressed;
        innerAt = 0;
        wrapperMagic = magic;
        wrapperTimestamp = timestamp;
        wrapperLogAppendTime = logAppendTime;
        // Inner offsets are absolute in format v0 and relative in v1, where the wrapper has the offset of its last
        // record. Some producers leave the wrapper's offset 0.
        innerBase = magic == MessageFormat.MAGIC_V0 ? 0 : Math.max(0, offset - last);
    }

    private void readInner(ByteBuffer decompressed) {
        int entry = innerAt;
        innerAt += entryBytes(decompressed, entry, Integer.MAX_VALUE);
        byte attributes = readVerified(decompressed, entry);
        if ((attributes & MessageFormat.COMPRESSION_BITS) != 0) {
            throw new MalformedRecordException(
                    RejectReason.INVALID_RECORD, "a compressed message is nested inside another compressed message");
        }
        byte magic = decompressed.get(entry + MessageFormat.MAGIC);
        if (magic != wrapperMagic) {
            throw new MalformedRecordException(
                    RejectReason.INVALID_RECORD,
                    "a message of format " + magic + " is nested inside one of format " + wrapperMagic);
        }
        offset += innerBase;
        logAppendTime = wrapperLogAppendTime;
        if (logAppendTime) {
            timestamp = wrapperTimestamp;
        }
    }

    /** Returns the size of the entry at {@code entry}, after checking that it is complete. */
    private static int entryBytes(ByteBuffer in, int entry, int max) {
        int available = in.limit() - entry;
        if (available < MessageFormat.emptyEntryBytes(MessageFormat.MAGIC_V0)) {
            throw new MalformedRecordException(available + " bytes are too few for a message");
        }
        int size = in.getInt(entry + MessageFormat.SIZE);
        byte magic = in.get(entry + MessageFormat.MAGIC);
        if (magic != MessageFormat.MAGIC_V0 && magic != MessageFormat.MAGIC_V1) {
            throw new MalformedRecordException(
                    "a message of format " + magic + " is in a message set of format 0 or 1");
        }
        if (size > available - MessageFormat.PREFIX
                || size < MessageFormat.emptyEntryBytes(magic) - MessageFormat.PREFIX) {
            throw new MalformedRecordException(
                    "a message declares a size of " + size + " bytes, but the data has " + available + " bytes");
        }
        int bytes = MessageFormat.PREFIX + size;
        if (bytes > max) {
            throw new MalformedRecordException(
                    RejectReason.TOO_LARGE,
                    "A message of "
                            + bytes
                            + " bytes exceeds max.message.bytes="
                            + max
                            + "; send smaller ones or raise it for the topic");
        }
        return bytes;
    }

    /** Verifies and reads a complete entry, and returns its attributes. */
    private byte readVerified(ByteBuffer in, int entry) {
        int end = entry + MessageFormat.PREFIX + in.getInt(entry + MessageFormat.SIZE);
        crc.reset();
        crc.update(in.slice(entry + MessageFormat.MAGIC, end - entry - MessageFormat.MAGIC));
        if ((int) crc.getValue() != in.getInt(entry + MessageFormat.CRC)) {
            throw new MalformedRecordException("the checksum of a message does not match");
        }
        byte magic = in.get(entry + MessageFormat.MAGIC);
        byte attributes = in.get(entry + MessageFormat.ATTRIBUTES);
        offset = in.getLong(entry + MessageFormat.OFFSET);
        if (magic == MessageFormat.MAGIC_V0) {
            timestamp = BatchFormat.NO_TIMESTAMP;
            logAppendTime = false;
        } else {
            timestamp = in.getLong(entry + MessageFormat.TIMESTAMP_V1);
            logAppendTime = (attributes & MessageFormat.LOG_APPEND_TIME_BIT) != 0;
        }
        int keyAt = entry + MessageFormat.key(magic);
        int keyEnd = fieldEnd(in, keyAt, end - Integer.BYTES);
        int valueEnd = fieldEnd(in, keyEnd, end);
        if (valueEnd != end) {
            throw new MalformedRecordException("the fields of a message do not add up to its declared size");
        }
        key = field(in, keyAt);
        value = field(in, keyEnd);
        return attributes;
    }

    private static int fieldEnd(ByteBuffer in, int at, int end) {
        int length = in.getInt(at);
        if (length < -1 || length > end - at - Integer.BYTES) {
            throw new MalformedRecordException(
                    "a message's key or value has an invalid length of " + length + " bytes");
        }
        return at + Integer.BYTES + Math.max(0, length);
    }

    private static @Nullable ByteBuffer field(ByteBuffer in, int at) {
        int length = in.getInt(at);
        return length < 0 ? null : in.slice(at + Integer.BYTES, length);
    }

    /** Returns the codec of the current record's wrapper message. */
    public Compression compression() {
        return compression;
    }

    public long offset() {
        return offset;
    }

    /** Returns -1 in format v0, which has no timestamps. */
    public long timestamp() {
        return timestamp;
    }

    public TimestampType timestampType() {
        return logAppendTime ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
    }

    public @Nullable ByteBuffer key() {
        return key;
    }

    public @Nullable ByteBuffer value() {
        return value;
    }
}
