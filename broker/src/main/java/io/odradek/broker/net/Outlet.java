package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;
import io.odradek.broker.tls.Tls;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;

/**
 * Where the parts of answers leave. The system sends those of files by itself; where TLS encrypts, they
 * are read in portions, the next when the client has room for it, and what follows them waits. Confined
 * to the connection's loop.
 */
final class Outlet {
    private final boolean encrypts;
    private final ArrayDeque<Object> waiting = new ArrayDeque<>(0);
    private long sentOfFirst;

    Outlet(boolean encrypts) {
        this.encrypts = encrypts;
    }

    void send(ChannelHandlerContext context, Object message) {
        if (waiting.isEmpty() && !(encrypts && message instanceof ReadableRegion)) {
            write(context, message);
        } else {
            waiting.add(message);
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
        Object first = waiting.peek();
        if (first == null) {
            return false;
        }
        if (first instanceof ReadableRegion region) {
            write(context, portion(context, region));
            if (sentOfFirst < region.count()) {
                // Encrypted while the processor's cache still has it.
                context.flush();
                return true;
            }
            sentOfFirst = 0;
            region.release();
        } else {
            write(context, first);
        }
        var _ = waiting.remove();
        return true;
    }

    private ByteBuf portion(ChannelHandlerContext context, ReadableRegion region) throws IOException {
        int bytes = (int) Math.min(Tls.PORTION_BYTES, region.count() - sentOfFirst);
        ByteBuf buffer = context.alloc().directBuffer(bytes, bytes);
        try {
            while (buffer.isWritable()) {
                int read = region.read(
                        buffer.nioBuffer(buffer.writerIndex(), buffer.writableBytes()),
                        sentOfFirst + buffer.writerIndex());
                if (read < 0) {
                    throw new EOFException("A truncation has shortened what is being sent");
                }
                buffer.writerIndex(buffer.writerIndex() + read);
            }
        } catch (IOException | RuntimeException e) {
            buffer.release();
            throw e;
        }
        sentOfFirst += bytes;
        return buffer;
    }

    void close() {
        waiting.forEach(ReferenceCountUtil::release);
        waiting.clear();
    }
}
