package io.odradek.log.journal;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header in front of a {@link Piece} in the journal: a magic number, these fields, and a
 * checksum of them. It stands for itself, wherever it is found and however old it is: under one
 * ticket, a place in a segment never gets other bytes.
 *
 * @param checksum CRC-32C of the piece's bytes
 */
record JournalEntry(long ticket, long baseOffset, int position, int length, int checksum) {
    static final int HEADER_BYTES = 36;

    /** No piece is longer: from there on a segment's own flush costs no more, and writes the bytes once. */
    static final int LENGTH_MAX = 128 << 10;

    /** "ODJ" and the format's number. */
    private static final int MAGIC = 0x4f444a01;

    private static final int CHECKED_BYTES = HEADER_BYTES - Integer.BYTES;

    /** Null where no whole header stands. */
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

    /** Whether all of its bytes follow this header, which stands at {@code at}. */
    boolean isIntact(ByteBuffer in, int at) {
        return in.limit() - at - HEADER_BYTES >= length && checksum(in, at + HEADER_BYTES, length) == checksum;
    }

    static int checksum(ByteBuffer of, int at, int length) {
        var crc = new CRC32C();
        crc.update(of.slice(at, length));
        return (int) crc.getValue();
    }
}
