package io.odradek.log.journal;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header before each {@link Piece} in the journal: a magic number, these fields and their checksum. An entry is
 * valid regardless of its position and age, because under one {@link Journal#ticket ticket} a segment position is never rewritten with
 * different bytes.
 *
 * @param checksum the CRC-32C of the payload
 */
record JournalEntry(long ticket, long baseOffset, int position, int length, int checksum) {
    static final int HEADER_BYTES = 36;

    /** The maximum payload. Above it, an fsync of the segment itself costs no more and writes the bytes only once. */
    static final int LENGTH_MAX = 128 << 10;

    /** "ODJ" and the format version. */
    private static final int MAGIC = 0x4f444a01;

    private static final int CHECKED_BYTES = HEADER_BYTES - Integer.BYTES;

    /** Returns null if there is no valid header at this position. */
    static @Nullable JournalEntry read(ByteBuffer from, int at) {
        if (from.limit() - at < HEADER_BYTES
                || from.getInt(at) != MAGIC
                || from.getInt(at + CHECKED_BYTES) != checksum(from, at, CHECKED_BYTES)) {
            return null;
        }
        var entry = new JournalEntry(
                from.getLong(at + 4),
                from.getLong(at + 12),
                from.getInt(at + 20),
                from.getInt(at + 24),
                from.getInt(at + 28));
        return entry.position >= 0 && entry.length > 0 && entry.length <= LENGTH_MAX ? entry : null;
    }

    void write(ByteBuffer to, int at) {
        to.putInt(at, MAGIC)
                .putLong(at + 4, ticket)
                .putLong(at + 12, baseOffset)
                .putInt(at + 20, position)
                .putInt(at + 24, length)
                .putInt(at + 28, checksum);
        to.putInt(at + CHECKED_BYTES, checksum(to, at, CHECKED_BYTES));
    }

    /** Returns whether the header at {@code at} is followed by its complete payload with a matching checksum. */
    boolean isIntact(ByteBuffer in, int at) {
        return in.limit() - at - HEADER_BYTES >= length && checksum(in, at + HEADER_BYTES, length) == checksum;
    }

    static int checksum(ByteBuffer of, int at, int length) {
        var crc = new CRC32C();
        crc.update(of.slice(at, length));
        return (int) crc.getValue();
    }
}
