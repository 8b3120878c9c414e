package io.odradek.broker.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.odradek.wire.codec.Response;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection that are not answered, in their order, and the way of their
 * answers. Confined to the connection's loop.
 *
 * <p>An answer takes memory when it is written, not before: while the client does not take those
 * before it, it waits here as what it is made of.
 */
final class ResponseQueue {
    private final SocketServerContext port;
    private final ResponseWriter writer;
    private final ArrayDeque<InFlightRequest> inFlight = new ArrayDeque<>();
    private final IntPredicate reserveMemory = this::tryReserveMemory;
    private long copiedBytes;
    private boolean awaitsSocket;
    private boolean writing;
    private boolean closed;

    /**
     * @param encrypted whether TLS stands between here and the socket
     */
    ResponseQueue(SocketServerContext port, boolean encrypted) {
        this.port = port;
        this.writer = new ResponseWriter(encrypted);
    }

    int size() {
        return inFlight.size();
    }

    /** A request takes its place. */
    void add(InFlightRequest inFlightRequest) {
        inFlight.add(inFlightRequest);
        port.metrics().times(inFlightRequest.key).addInFlight(closed ? 0 : 1);
    }

    /**
     * Writes, without flushing, every answer whose turn it is and that the client has room for.
     *
     * @return whether there was any
     * @throws ResponseWriteException when one could not be written, or only a part of it:
     *     nothing more may be sent
     */
    boolean write(ChannelHandlerContext context) throws ResponseWriteException {
        if (writing) {
            return false;
        }
        writing = true;
        try {
            boolean wrote = false;
            while (!closed && context.channel().isWritable()) {
                if (sendMore(context)) {
                    wrote = true;
                    continue;
                }
                InFlightRequest head = inFlight.peek();
                if (head == null || !head.isComplete()) {
                    break;
                }
                inFlight.poll();
                port.metrics().times(head.key).addInFlight(-1);
                Response response = head.response();
                if (response != null) {
                    write(context, head, response);
                    wrote = true;
                }
                head.recordMetrics(port.metrics());
            }
            return wrote;
        } finally {
            writing = false;
        }
    }

    private boolean sendMore(ChannelHandlerContext context) throws ResponseWriteException {
        try {
            return writer.sendMore(context);
        } catch (IOException e) {
            throw new ResponseWriteException("The rest of an answer cannot be read", e);
        }
    }

    @SuppressWarnings("CatchingUnchecked") // Whatever it is, the rest of the answer is missing.
    private void write(ChannelHandlerContext context, InFlightRequest inFlightRequest, Response response)
            throws ResponseWriteException {
        try {
            port.metrics().sent(ResponseEncoder.write(context, writer, inFlightRequest, response, reserveMemory));
        } catch (Throwable e) {
            ResponseEncoder.drop(response);
            throw new ResponseWriteException(inFlightRequest, e);
        }
    }

    private boolean tryReserveMemory(int bytes) {
        if (!port.responseMemory().tryReserve(bytes)) {
            return false;
        }
        copiedBytes += bytes;
        return true;
    }

    /** After a flush: what the socket has taken is not charged any more. */
    void flushed(ChannelHandlerContext context) {
        if (copiedBytes == 0 || awaitsSocket) {
            return;
        }
        @Nullable ChannelOutboundBuffer pending = context.channel().unsafe().outboundBuffer();
        if (pending == null || pending.isEmpty()) {
            port.responseMemory().release(copiedBytes);
            copiedBytes = 0;
            return;
        }
        awaitsSocket = true;
        var _ = context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> {
            awaitsSocket = false;
            flushed(context);
        });
    }

    /** The connection is gone, and with it who would read the answers. */
    void close() {
        closed = true;
        writer.close();
        for (InFlightRequest inFlightRequest : inFlight) {
            port.metrics().times(inFlightRequest.key).addInFlight(-1);
            if (inFlightRequest.isComplete()) {
                drop(inFlightRequest);
            }
        }
        inFlight.clear();
    }

    /** An answer came after the end. */
    static void drop(InFlightRequest inFlightRequest) {
        Response response = inFlightRequest.response();
        if (response != null) {
            ResponseEncoder.drop(response);
        }
    }
}
