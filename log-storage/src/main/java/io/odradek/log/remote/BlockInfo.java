package io.odradek.log.remote;

import java.nio.ByteBuffer;

/**
 * A footer's entry for one block: complete batches, which are read and verified together.
 *
 * @param position within the object; each block begins where the previous one ends
 * @param baseOffset that of its first batch
 * @param endOffset the offset after its last batch
 * @param maxTimestamp the largest record timestamp, or -1
 * @param hasRecords whether any batch is not empty
 * @param hasMessages whether any batch is neither empty nor a transaction marker
 */
public record BlockInfo(
        int position,
        int size,
        long baseOffset,
        long endOffset,
        long maxTimestamp,
        boolean hasRecords,
        boolean hasMessages,
        int crc) {

    static final int BYTES = 4 + 4 + 8 + 8 + 8 + 1 + 4;

    void writeTo(ByteBuffer out) {
        out.putInt(position).putInt(size).putLong(baseOffset).putLong(endOffset).putLong(maxTimestamp);
        out.putInt(crc).put((byte) ((hasRecords ? 1 : 0) | (hasMessages ? 2 : 0)));
    }

    static BlockInfo readFrom(ByteBuffer in) {
        int position = in.getInt();
        int size = in.getInt();
        long base = in.getLong();
        long end = in.getLong();
        long maxTimestamp = in.getLong();
        int crc = in.getInt();
        byte flags = in.get();
        return new BlockInfo(position, size, base, end, maxTimestamp, (flags & 1) != 0, (flags & 2) != 0, crc);
    }
}
