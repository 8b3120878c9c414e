package io.odradek.log.batch.codec;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Computes the CRC-32C of a buffer range without changing the buffer's position or limit. Not thread-safe. */
public final class Checksums {

    private final CRC32C crc = new CRC32C();

    public int of(ByteBuffer buffer, int from, int length) {
        int position = buffer.position();
        int limit = buffer.limit();
        crc.reset();
        buffer.limit(from + length).position(from);
        crc.update(buffer);
        buffer.limit(limit).position(position);
        return (int) crc.getValue();
    }
}
