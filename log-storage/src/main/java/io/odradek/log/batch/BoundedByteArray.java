package io.odradek.log.batch;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A growable byte array with a maximum size. */
final class BoundedByteArray extends OutputStream {

    private final int maxSize;
    private byte[] bytes;
    private int size;

    BoundedByteArray(int initial, int maxSize) {
        this.bytes = new byte[Math.min(initial, maxSize)];
        this.maxSize = maxSize;
    }

    void put(byte b) {
        reserve(1);
        bytes[size++] = b;
    }

    @Override
    public void write(int b) {
        put((byte) b);
    }

    @Override
    public void write(byte[] source, int from, int length) {
        reserve(length);
        System.arraycopy(source, from, bytes, size, length);
        size += length;
    }

    void put(ByteBuffer source) {
        int length = source.remaining();
        reserve(length);
        source.get(source.position(), bytes, size, length);
        size += length;
    }

    /** Ensures capacity for {@code more} bytes, and returns the array to fill from index {@link #size}. */
    byte[] reserve(int more) {
        if (more > maxSize - size) {
            throw new MalformedRecordException(
                    RejectReason.TOO_LARGE, "the data exceeds the limit of " + maxSize + " bytes");
        }
        if (more > bytes.length - size) {
            long newCapacity = Math.max((long) size + more, Math.max(64L, bytes.length * 2L));
            bytes = Arrays.copyOf(bytes, (int) Math.min(newCapacity, maxSize));
        }
        return bytes;
    }

    void advance(int more) {
        size += more;
    }

    int size() {
        return size;
    }

    int available() {
        return bytes.length - size;
    }

    int maxSize() {
        return maxSize;
    }

    void clear() {
        size = 0;
    }

    /** Returns the written bytes, without copying them. */
    ByteBuffer view() {
        return ByteBuffer.wrap(bytes, 0, size).slice();
    }
}
