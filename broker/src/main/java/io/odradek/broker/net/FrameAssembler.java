package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a connection's bytes into frames. Confined to its connection's loop.
 *
 * <p>A frame that arrived within one read is a slice of it. A longer one is gathered in a buffer
 * that grows with what has arrived, at most to four times as much: a length field alone makes
 * nothing grow, and a few bytes do not keep the large buffer they were read into.
 */
final class FrameAssembler {
    static final int LENGTH_BYTES = 4;

    /** API key, version and correlation id. */
    static final int MIN_FRAME_BYTES = 8;

    private static final int GATHER_BYTES_MIN = 16 << 10;

    /**
     * Connections that bring much are read a whole batch of 128 KiB at a time, where a thousand of
     * them could wait with so much in hand.
     */
    private static final int READ_BYTES_MAX = Math.clamp(RequestMemory.directBytes() >> 12, 32 << 10, 256 << 10);

    private static final int READ_BYTES_FIRST = 2 << 10;
    private static final int READ_BYTES_MIN = 64;

    /** How others begin: a handshake's record, and the letters GE and PO. */
    private static final int TLS = 0x1603;

    private static final int HTTP_GET = 0x4745;
    private static final int HTTP_POST = 0x504F;

    private final ByteBufAllocator allocator;
    private int frameBytesMin = MIN_FRAME_BYTES;
    private int frameBytesMax;
    private String limitName;
    private @Nullable ByteBuf input;

    /**
     * @param limitName what {@code frameBytesMax} is, to end a sentence
     */
    FrameAssembler(ByteBufAllocator allocator, int frameBytesMax, String limitName) {
        this.allocator = allocator;
        this.frameBytesMax = frameBytesMax;
        this.limitName = limitName;
    }

    /** Other bounds from the next frame on. */
    void setLimits(int bytesMin, int bytesMax, String newLimitName) {
        frameBytesMin = bytesMin;
        frameBytesMax = bytesMax;
        limitName = newLimitName;
    }

    /** How much a channel reads at once, so that most frames arrive whole. */
    static RecvByteBufAllocator receiveAllocator() {
        return new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_FIRST, READ_BYTES_MAX);
    }

    /** Takes over {@code bytes}. */
    void add(ByteBuf bytes) {
        ByteBuf old = input;
        if (old == null) {
            input = bytes;
            return;
        }
        int readable = bytes.readableBytes();
        if (old.writableBytes() < readable) {
            old = copy(old, readable);
        }
        old.writeBytes(bytes);
        bytes.release();
    }

    /** Moves the beginning of a frame to a buffer with room for {@code more} bytes of it. */
    private ByteBuf copy(ByteBuf old, int more) {
        long arrived = (long) old.readableBytes() + more;
        long maxCapacity = Math.max(4 * arrived, GATHER_BYTES_MIN);
        long frameCapacity = Math.max(arrived, LENGTH_BYTES + (long) Math.max(0, nextLength()));
        ByteBuf copy = allocator.directBuffer((int) Math.min(maxCapacity, frameCapacity));
        copy.writeBytes(old);
        old.release();
        input = copy;
        return copy;
    }

    /** The next frame's length; -1 while fewer than four bytes are there. */
    int nextLength() {
        ByteBuf bytes = input;
        if (bytes == null || bytes.readableBytes() < LENGTH_BYTES) {
            return -1;
        }
        int length = bytes.getInt(bytes.readerIndex());
        if (length < frameBytesMin || length > frameBytesMax) {
            throw new BadFrameException(
                    switch (length >>> Short.SIZE) {
                        case TLS -> "it begins to speak TLS, and this listener does not";
                        case HTTP_GET, HTTP_POST -> "it speaks HTTP, not Kafka's protocol";
                        default ->
                            "its next frame claims %d bytes; one has from %d to %d (%s)"
                                    .formatted(length, frameBytesMin, frameBytesMax, limitName);
                    });
        }
        return length;
    }

    /** How much is here of the next frame, without its length, and perhaps of others. */
    int arrived() {
        ByteBuf bytes = input;
        return bytes == null ? 0 : Math.max(0, bytes.readableBytes() - LENGTH_BYTES);
    }

    /** What the next frame asks for; -1 while that is not there. */
    int nextApiKey() {
        ByteBuf bytes = input;
        return bytes == null || bytes.readableBytes() < LENGTH_BYTES + Short.BYTES
                ? -1
                : bytes.getUnsignedShort(bytes.readerIndex() + LENGTH_BYTES);
    }

    /** The next frame without its length, if it is all there; the caller releases it. */
    @Nullable
    ByteBuf next() {
        int length = nextLength();
        ByteBuf bytes = input;
        if (length < 0 || bytes == null || bytes.readableBytes() < LENGTH_BYTES + length) {
            if (bytes != null && bytes.capacity() > Math.max(4 * bytes.readableBytes(), GATHER_BYTES_MIN)) {
                copy(bytes, 0);
            }
            return null;
        }
        bytes.skipBytes(LENGTH_BYTES);
        ByteBuf frame = bytes.readRetainedSlice(length);
        if (!bytes.isReadable()) {
            bytes.release();
            input = null;
        }
        return frame;
    }

    /** Whether nothing of a frame is here. */
    boolean isEmpty() {
        return input == null;
    }

    /** Drops what is left. */
    void close() {
        if (input != null) {
            input.release();
            input = null;
        }
    }
}
