package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;
import io.odradek.broker.tls.ListenerTls;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;

/**
 * Where the parts of answers leave. The system sends those of files by itself. Where TLS encrypts, they are read in
 * portions, the next when the client has room for it; what stands around them is put into the same portions, which TLS
 * would else copy once more to join them. Confined to the connection's loop.
 */
final class ResponseWriter {
    private static final int MIN_CHUNK_BYTES = 32 << 10;

    private final boolean encrypted;

    /** Buffers and regions. */
    private final ArrayDeque<Object> pending = new ArrayDeque<>(0);

    private long pendingBytes;
    private int pendingRegions;
    private long regionPosition;

    ResponseWriter(boolean encrypted) {
        this.encrypted = encrypted;
    }

    /** @param message a {@code ByteBuf} or a {@link ReadableRegion}; where TLS encrypts, it leaves by {@link #sendMore} */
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
        }
    }

    private static void write(ChannelHandlerContext context, Object message) {
        var _ = context.write(message, context.voidPromise());
    }

    /**
     * Sends the next portion of what waits.
     *
     * @return false when nothing does
     */
    boolean sendMore(ChannelHandlerContext context) throws IOException {
        if (pending.isEmpty()) {
            return false;
        }
        if (pendingRegions == 0) {
            // They are in memory already.
            pendingBytes = 0;
            while (!pending.isEmpty()) {
                write(context, pending.remove());
            }
            return true;
        }
        write(context, nextChunk(context));
        if (!pending.isEmpty()) {
            // Encrypted while the processor's cache still has it.
            context.flush();
        }
        return true;
    }

    private ByteBuf nextChunk(ChannelHandlerContext context) throws IOException {
        long maxBytes = Math.clamp(context.channel().bytesBeforeUnwritable(), MIN_CHUNK_BYTES, ListenerTls.MAX_CHUNK_BYTES);
        // All of one size, so that no crumb costs a system call of its own.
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

    /** Returns whether the rest of the part had room. */
    private boolean fill(ByteBuf chunk, Object part) throws IOException {
        if (!(part instanceof ReadableRegion region)) {
            ByteBuf buffer = (ByteBuf) part;
            chunk.writeBytes(buffer, Math.min(buffer.readableBytes(), chunk.writableBytes()));
            return !buffer.isReadable();
        }
        while (regionPosition < region.count()) {
            int bytes = (int) Math.min(chunk.writableBytes(), region.count() - regionPosition);
            if (bytes == 0) {
                return false;
            }
            int read = region.read(chunk.nioBuffer(chunk.writerIndex(), bytes), regionPosition);
            if (read < 0) {
                throw new EOFException("A truncation has shortened what is being sent");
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
