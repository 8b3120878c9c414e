package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;
import io.odradek.broker.tls.Tls;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;

/**
 * Where the parts of answers leave. The system sends those of files by itself. Where TLS encrypts, they are read in
 * portions, the next when the client has room for it; what stands around them is put into the same portions, which TLS
 * would else copy once more to join them. Confined to the connection's loop.
 */
final class Outlet {
    private static final int PORTION_BYTES_MIN = 32 << 10;

    private final boolean encrypts;

    /** Buffers and regions. */
    private final ArrayDeque<Object> waiting = new ArrayDeque<>(0);

    private long waitingBytes;
    private int waitingRegions;
    private long sentOfRegion;

    Outlet(boolean encrypts) {
        this.encrypts = encrypts;
    }

    /** @param message a {@code ByteBuf} or a {@link ReadableRegion}; where TLS encrypts, it leaves by {@link #sendMore} */
    void send(ChannelHandlerContext context, Object message) {
        if (!encrypts) {
            write(context, message);
            return;
        }
        waiting.add(message);
        if (message instanceof ReadableRegion region) {
            waitingBytes += region.count();
            waitingRegions++;
        } else {
            waitingBytes += ((ByteBuf) message).readableBytes();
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
        if (waiting.isEmpty()) {
            return false;
        }
        if (waitingRegions == 0) {
            // They are in memory already.
            waitingBytes = 0;
            while (!waiting.isEmpty()) {
                write(context, waiting.remove());
            }
            return true;
        }
        write(context, portion(context));
        if (!waiting.isEmpty()) {
            // Encrypted while the processor's cache still has it.
            context.flush();
        }
        return true;
    }

    private ByteBuf portion(ChannelHandlerContext context) throws IOException {
        long most = Math.clamp(context.channel().bytesBeforeUnwritable(), PORTION_BYTES_MIN, Tls.PORTION_BYTES);
        // All of one size, so that no crumb costs a system call of its own.
        int bytes = (int) Math.ceilDiv(waitingBytes, Math.max(1, Math.ceilDiv(waitingBytes, most)));
        ByteBuf portion = context.alloc().directBuffer(bytes, bytes);
        try {
            while (!waiting.isEmpty() && fill(portion, waiting.element())) {
                ReferenceCountUtil.release(waiting.remove());
            }
        } catch (IOException | RuntimeException e) {
            portion.release();
            throw e;
        }
        waitingBytes -= bytes;
        return portion;
    }

    /** Returns whether the rest of the part had room. */
    private boolean fill(ByteBuf portion, Object part) throws IOException {
        if (!(part instanceof ReadableRegion region)) {
            ByteBuf buffer = (ByteBuf) part;
            portion.writeBytes(buffer, Math.min(buffer.readableBytes(), portion.writableBytes()));
            return !buffer.isReadable();
        }
        while (sentOfRegion < region.count()) {
            int bytes = (int) Math.min(portion.writableBytes(), region.count() - sentOfRegion);
            if (bytes == 0) {
                return false;
            }
            int read = region.read(portion.nioBuffer(portion.writerIndex(), bytes), sentOfRegion);
            if (read < 0) {
                throw new EOFException("A truncation has shortened what is being sent");
            }
            portion.writerIndex(portion.writerIndex() + read);
            sentOfRegion += read;
        }
        sentOfRegion = 0;
        waitingRegions--;
        return true;
    }

    void close() {
        waiting.forEach(ReferenceCountUtil::release);
        waiting.clear();
    }
}
