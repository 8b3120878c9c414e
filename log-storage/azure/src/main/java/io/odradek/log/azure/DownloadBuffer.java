package io.odradek.log.azure;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Receives a response's body. It grows only with the bytes that have arrived, and never beyond a limit. It drops
 * the excess, because the SDK would hang after an exception.
 */
final class DownloadBuffer extends OutputStream {
    private final int limit;
    private byte[] bytes;
    private int size;
    private boolean overflowed;

    /** @param bytes is used for as long as the body fits */
    DownloadBuffer(byte[] bytes, int limit) {
        this.bytes = bytes;
        this.limit = limit;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        overflowed |= length > limit - size;
        if (overflowed) {
            return;
        }
        if (length > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.clamp(2L * bytes.length, size + length, limit));
        }
        System.arraycopy(source, offset, bytes, size, length);
        size += length;
    }

    ByteBuffer content() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    boolean hasOverflowed() {
        return overflowed;
    }
}
