package io.odradek.fuzz;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** Helpers for building and decoding fuzz inputs. */
public final class FuzzInputs {
    private FuzzInputs() {}

    public static byte[] of(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    public static byte[] of(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Encodes {@code first} with a 16-bit length prefix, then {@code rest}; {@link #first} and {@link #rest} decode
     * them.
     */
    public static byte[] pair(ByteBuffer first, ByteBuffer rest) {
        ByteBuffer pair = ByteBuffer.allocate(Short.BYTES + first.remaining() + rest.remaining());
        pair.putShort((short) first.remaining()).put(first.duplicate()).put(rest.duplicate());
        return pair.array();
    }

    /** Any bytes decode as a pair: a length beyond the end is clamped. */
    public static ByteBuffer first(byte[] pair) {
        return ByteBuffer.wrap(pair, Math.min(Short.BYTES, pair.length), firstLength(pair))
                .slice();
    }

    public static ByteBuffer rest(byte[] pair) {
        int from = Math.min(Short.BYTES, pair.length) + firstLength(pair);
        return ByteBuffer.wrap(pair, from, pair.length - from).slice();
    }

    private static int firstLength(byte[] pair) {
        return pair.length < Short.BYTES
                ? 0
                : Math.min(Short.toUnsignedInt(ByteBuffer.wrap(pair).getShort()), pair.length - Short.BYTES);
    }

    /**
     * Writes the correct CRC-32C, which the fuzzer could never guess.
     *
     * @param at the position of its 32 bits
     */
    public static void fixCrc32c(ByteBuffer bytes, int at, int from, int to) {
        fixChecksum(new CRC32C(), bytes, at, from, to);
    }

    /** The same for CRC-32. */
    public static void fixCrc32(ByteBuffer bytes, int at, int from, int to) {
        fixChecksum(new CRC32(), bytes, at, from, to);
    }

    private static void fixChecksum(Checksum checksum, ByteBuffer bytes, int at, int from, int to) {
        checksum.update(bytes.slice(from, to - from));
        bytes.putInt(at, (int) checksum.getValue());
    }
}
