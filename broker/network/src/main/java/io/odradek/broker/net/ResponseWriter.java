package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;
import io.odradek.broker.tls.ListenerTls;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;

/**
 * Writes the parts of responses to the channel. Without TLS, file regions use zero-copy transfer ({@code sendfile}).
 * With TLS, they are read in chunks, each only when the socket has taken the last; the surrounding buffers are copied into
 * the same chunks, because the TLS handler would otherwise copy everything again to coalesce them. Confined to the
 * connection's event loop.
 */
final class ResponseWriter {
    private static final int MIN_CHUNK_BYTES = 32 << 10;

    private final boolean encrypted;
    private final ConnectionMemory memory;

    /** Buffers and file regions not yet written. */
    private final ArrayDeque<Object> pending = new ArrayDeque<>(0);

    private long pendingBytes;
    private long pendingBufferBytes;
    private int pendingRegions;
    private long regionPosition;

    ResponseWriter(boolean encrypted, ConnectionMemory memory) {
        this.memory = memory;
        this.encrypted = encrypted;
    }

    /**
     * @param message a {@code ByteBuf} or a {@link ReadableRegion}; with TLS it is queued until {@link #sendMore}
     */
    void send(ChannelHandlerContext context, Object message) {
        if (!encrypted) {
            write(context, message);
            return;
        }
        pending.add(message);
        if (message instanceof ReadableRegion region) {
            pendingBytes += region.count();
            pendingRegions++;
        } else {
            pendingBytes += ((ByteBuf) message).readableBytes();
            pendingBufferBytes += ((ByteBuf) message).readableBytes();
        }
    }

    private static void write(ChannelHandlerContext context, Object message) {
        var _ = context.write(message, context.voidPromise());
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /** The bytes in memory that are not written yet. */
    long heldBytes() {
        return pendingBufferBytes;
    }

    /**
     * Writes the next chunk of the pending data.
     *
     * @return false if nothing is pending
     */
    boolean sendMore(ChannelHandlerContext context) throws IOException {
        if (pending.isEmpty()) {
            return false;
        }
        if (pendingRegions == 0) {
            // Only buffers are left, and they are already in memory.
            pendingBytes = 0;
            pendingBufferBytes = 0;
            while (!pending.isEmpty()) {
                write(context, pending.remove());
            }
            return true;
        }
        write(context, nextChunk(context));
        if (!pending.isEmpty()) {
            // Encrypt the chunk while it is still in the CPU cache.
            context.flush();
        }
        return true;
    }

    private ByteBuf nextChunk(ChannelHandlerContext context) throws IOException {
        long maxBytes = memory.isShort()
                ? ConnectionMemory.SMALL_BUFFER_BYTES
                : Math.clamp(context.channel().bytesBeforeUnwritable(), MIN_CHUNK_BYTES, ListenerTls.MAX_CHUNK_BYTES);
        // Use equal chunks, so that a small remainder does not cost an extra system call.
        int bytes = (int) Math.ceilDiv(pendingBytes, Math.max(1, Math.ceilDiv(pendingBytes, maxBytes)));
        ByteBuf chunk = context.alloc().directBuffer(bytes, bytes);
        try {
            while (!pending.isEmpty() && fill(chunk, pending.element())) {
                ReferenceCountUtil.release(pending.remove());
            }
        } catch (IOException | RuntimeException e) {
            chunk.release();
            throw e;
        }
        pendingBytes -= bytes;
        return chunk;
    }

    /** Returns whether the rest of the part fitted into the chunk. */
    private boolean fill(ByteBuf chunk, Object part) throws IOException {
        if (!(part instanceof ReadableRegion region)) {
            ByteBuf buffer = (ByteBuf) part;
            int bytes = Math.min(buffer.readableBytes(), chunk.writableBytes());
            chunk.writeBytes(buffer, bytes);
            pendingBufferBytes -= bytes;
            return !buffer.isReadable();
        }
        while (regionPosition < region.count()) {
            int bytes = (int) Math.min(chunk.writableBytes(), region.count() - regionPosition);
            if (bytes == 0) {
                return false;
            }
            int read = region.read(chunk.nioBuffer(chunk.writerIndex(), bytes), regionPosition);
            if (read < 0) {
                throw new EOFException("The log was truncated while its records were being sent");
            }
            chunk.writerIndex(chunk.writerIndex() + read);
            regionPosition += read;
        }
        regionPosition = 0;
        pendingRegions--;
        return true;
    }

    void close() {
        pending.forEach(ReferenceCountUtil::release);
        pending.clear();
    }
}
