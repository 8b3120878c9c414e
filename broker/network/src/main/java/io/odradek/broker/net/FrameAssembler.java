package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Splits a connection's byte stream into size-prefixed frames. Confined to its connection's event loop.
 *
 * <p>A frame that arrives in one read is a slice of the read buffer. A longer frame is accumulated in a buffer of at
 * most four times the bytes received so far. So a size prefix alone allocates nothing, and a few leftover bytes do not
 * retain a large read buffer.
 */
public final class FrameAssembler {
    public static final int LENGTH_BYTES = 4;

    /** API key, version and correlation id. */
    static final int MIN_FRAME_BYTES = 8;

    private static final int GATHER_BYTES_MIN = 16 << 10;

    /**
     * Busy connections read a whole 128 KiB batch at a time, provided that direct memory suffices for 1,000 paused
     * connections that each hold such a buffer.
     */
    private static final int READ_BYTES_MAX = Math.clamp(RequestMemory.directBytes() >> 12, 32 << 10, 256 << 10);

    private static final int READ_BYTES_FIRST = 2 << 10;
    private static final int READ_BYTES_MIN = 64;

    /** The first two bytes of other protocols: a TLS handshake record, and the letters GE and PO of HTTP. */
    private static final int TLS = 0x1603;

    private static final int HTTP_GET = 0x4745;
    private static final int HTTP_POST = 0x504F;

    private final ByteBufAllocator allocator;
    private int frameBytesMin = MIN_FRAME_BYTES;
    private int frameBytesMax;
    private String limitName;
    private @Nullable ByteBuf input;

    /**
     * @param limitName names the source of {@code frameBytesMax} in error messages
     */
    public FrameAssembler(ByteBufAllocator allocator, int frameBytesMax, String limitName) {
        this.allocator = allocator;
        this.frameBytesMax = frameBytesMax;
        this.limitName = limitName;
    }

    /** Changes the size limits, starting with the next frame. */
    void setLimits(int bytesMin, int bytesMax, String newLimitName) {
        frameBytesMin = bytesMin;
        frameBytesMax = bytesMax;
        limitName = newLimitName;
    }

    /** Sizes a channel's reads so that most frames arrive in one piece. */
    public static RecvByteBufAllocator receiveAllocator() {
        return new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_FIRST, READ_BYTES_MAX);
    }

    /** Keeps reads small while memory is short, because a connection that must pause keeps its last one. */
    @SuppressWarnings("deprecation") // Netty's allocators still return the deprecated supertype.
    static RecvByteBufAllocator receiveAllocator(ConnectionMemory memory) {
        final class Limited extends RecvByteBufAllocator.DelegatingHandle
                implements RecvByteBufAllocator.ExtendedHandle {
            Limited(RecvByteBufAllocator.Handle adaptive) {
                super(adaptive);
            }

            @Override
            public ByteBuf allocate(ByteBufAllocator buffers) {
                boolean small = guess() > ConnectionMemory.SMALL_BUFFER_BYTES && memory.isShort();
                return buffers.ioBuffer(small ? ConnectionMemory.SMALL_BUFFER_BYTES : guess());
            }

            @Override
            public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
                return ((RecvByteBufAllocator.ExtendedHandle) delegate()).continueReading(mayHaveMore);
            }
        }
        return new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_FIRST, READ_BYTES_MAX) {
            @Override
            public Handle newHandle() {
                return new Limited(super.newHandle());
            }
        };
    }

    /** Takes ownership of {@code bytes}. */
    public void add(ByteBuf bytes) {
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

    /** Copies a partial frame to a buffer with capacity for {@code more} further bytes. */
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

    /** Returns the next frame's length, or -1 if fewer than four bytes have arrived. */
    public int nextLength() {
        ByteBuf bytes = input;
        if (bytes == null || bytes.readableBytes() < LENGTH_BYTES) {
            return -1;
        }
        int length = bytes.getInt(bytes.readerIndex());
        if (length < frameBytesMin || length > frameBytesMax) {
            throw new BadFrameException(
                    switch (length >>> Short.SIZE) {
                        case TLS -> "the peer started a TLS handshake, but this listener does not use TLS";
                        case HTTP_GET, HTTP_POST -> "the peer sent HTTP instead of the Kafka protocol";
                        default ->
                            "invalid frame size of %d bytes; the allowed range is %d to %d (%s)"
                                    .formatted(length, frameBytesMin, frameBytesMax, limitName);
                    });
        }
        return length;
    }

    /** Returns the bytes buffered after the next size prefix, which may include later frames. */
    int arrived() {
        ByteBuf bytes = input;
        return bytes == null ? 0 : Math.max(0, bytes.readableBytes() - LENGTH_BYTES);
    }

    /** Returns the next frame's API key, or -1 if it has not arrived. */
    int nextApiKey() {
        ByteBuf bytes = input;
        return bytes == null || bytes.readableBytes() < LENGTH_BYTES + Short.BYTES
                ? -1
                : bytes.getUnsignedShort(bytes.readerIndex() + LENGTH_BYTES);
    }

    /** Whether the next frame has fully arrived. */
    boolean hasFrame() {
        return input != null && input.readableBytes() >= LENGTH_BYTES && arrived() >= input.getInt(input.readerIndex());
    }

    /** Returns the next frame without its size prefix, or null if it is incomplete. The caller must release it. */
    public @Nullable ByteBuf next() {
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

    /** Whether no bytes are buffered. */
    boolean isEmpty() {
        return input == null;
    }

    /** The size of the buffer that holds them. */
    int heldBytes() {
        return input == null ? 0 : input.capacity();
    }

    /** Releases the buffered bytes. */
    public void close() {
        if (input != null) {
            input.release();
            input = null;
        }
    }
}
