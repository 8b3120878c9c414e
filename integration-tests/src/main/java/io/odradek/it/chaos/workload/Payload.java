package io.odradek.it.chaos.workload;

import io.odradek.it.history.RecordId;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Encodes a record's value: the writer's id, a sequence number, a checksum, and padding of varying length. */
final class Payload {
    private static final int HEADER = 12;
    private static final int SHORTEST = 20;
    private static final int LONGEST = 600;

    private Payload() {}

    static byte[] encode(int writer, int sequence) {
        int hash = Integer.reverse(sequence * 0x9E3779B9 + writer);
        int length = SHORTEST + Math.floorMod(hash, LONGEST - SHORTEST);
        var buffer = ByteBuffer.allocate(length).putInt(writer).putInt(sequence).putInt(0);
        // Every other byte is constant, so that the padding compresses, but only partly.
        while (buffer.hasRemaining()) {
            hash = hash * 1_103_515_245 + 12_345;
            buffer.put((byte) (buffer.position() % 2 == 0 ? 'x' : hash >>> 16));
        }
        byte[] bytes = buffer.array();
        ByteBuffer.wrap(bytes).putInt(8, checksum(bytes));
        return bytes;
    }

    /** The {@link RecordId}, or {@link RecordId#CORRUPT}. */
    static long decode(byte[] bytes) {
        if (bytes.length < HEADER) {
            return RecordId.CORRUPT;
        }
        var buffer = ByteBuffer.wrap(bytes);
        int writer = buffer.getInt(0);
        int sequence = buffer.getInt(4);
        boolean valid = buffer.getInt(8) == checksum(bytes) && writer >= 0 && sequence >= 0;
        return valid ? RecordId.of(writer, sequence) : RecordId.CORRUPT;
    }

    private static int checksum(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes, 0, 8);
        crc.update(bytes, HEADER, bytes.length - HEADER);
        return (int) crc.getValue();
    }
}
