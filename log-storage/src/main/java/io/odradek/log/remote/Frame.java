package io.odradek.log.remote;

import io.odradek.common.objectstore.ObjectStoreException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * The envelope of a footer or manifest page: a magic number, the format version, the body, the size of the whole frame,
 * and a CRC-32C of everything before it. The size is at the end so that a footer can be found without a manifest.
 */
final class Frame {
    private static final short VERSION = 1;
    private static final int HEADER_BYTES = 4 + 2;
    private static final int TRAILER_BYTES = 4 + 4;

    private Frame() {}

    /** Returns a buffer into which the caller writes a body of at most {@code bodyBytes}. */
    static ByteBuffer begin(int magic, long bodyBytes) {
        return ByteBuffer.allocate(Math.toIntExact(HEADER_BYTES + bodyBytes + TRAILER_BYTES))
                .putInt(magic)
                .putShort(VERSION);
    }

    static ByteBuffer finish(ByteBuffer out) {
        out.putInt(out.position() + TRAILER_BYTES);
        return out.putInt(crc(out.slice(0, out.position()))).flip();
    }

    static int storedSize(ByteBuffer end) {
        return end.getInt(end.limit() - TRAILER_BYTES);
    }

    static int storedCrc(ByteBuffer frame) {
        return frame.getInt(frame.limit() - Integer.BYTES);
    }

    /** Verifies the frame and parses its body. The parser rejects values with an {@link IllegalArgumentException}. */
    static <T> T parse(String key, int magic, ByteBuffer bytes, Function<ByteBuffer, T> parser) {
        ByteBuffer frame = bytes.slice();
        int size = frame.limit();
        try {
            require(size >= HEADER_BYTES + TRAILER_BYTES, "it is truncated");
            require(storedCrc(frame) == crc(frame.slice(0, size - Integer.BYTES)), "its checksum does not match");
            require(frame.getInt(0) == magic && frame.getInt(size - TRAILER_BYTES) == size, "it has another format");
            require(frame.getShort(4) == VERSION, "it has the unknown format version " + frame.getShort(4));
            ByteBuffer body = frame.slice(HEADER_BYTES, size - HEADER_BYTES - TRAILER_BYTES);
            T result = parser.apply(body);
            require(!body.hasRemaining(), "it has trailing bytes");
            return result;
        } catch (BufferUnderflowException e) {
            throw corrupt(key, "it is truncated");
        } catch (IllegalArgumentException e) {
            throw corrupt(key, String.valueOf(e.getMessage()));
        }
    }

    /** Reads the length of a list, which the remaining bytes must be able to hold. */
    static int count(ByteBuffer in, int elementBytesMin) {
        int count = in.getInt();
        require(count >= 0 && count <= in.remaining() / elementBytesMin, "a count exceeds its size");
        return count;
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    static ObjectStoreException corrupt(String key, String problem) {
        return ObjectStoreException.corrupt(key, problem);
    }

    static int crc(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }
}
