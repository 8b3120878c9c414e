package io.odradek.broker.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.EventLoop;
import io.odradek.wire.codec.Response;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The in-flight requests of one connection, whose responses are written in request order. Confined to the connection's
 * event loop.
 *
 * <p>A response is serialized, and takes buffer memory, only when it is written. While the client has not read earlier
 * responses, it waits here as an object.
 */
final class ResponseQueue {
    private final SocketServerContext port;
    private final ResponseWriter writer;
    private final ArrayDeque<InFlightRequest> inFlight = new ArrayDeque<>(1);
    private final IntPredicate reserveMemory = this::tryReserveMemory;
    private long copiedBytes;
    private boolean awaitsSocket;
    private boolean writing;
    private boolean closed;

    /**
     * @param encrypted whether the connection uses TLS
     */
    ResponseQueue(SocketServerContext port, boolean encrypted) {
        this.port = port;
        this.writer = new ResponseWriter(encrypted);
    }

    int size() {
        return inFlight.size();
    }

    /** Appends a request to the queue. */
    void add(InFlightRequest inFlightRequest) {
        inFlight.add(inFlightRequest);
        port.metrics().times(inFlightRequest.key).addInFlight(closed ? 0 : 1);
    }

    /**
     * Writes, without flushing, the completed responses at the head of the queue while the channel is writable.
     *
     * @return whether anything was written
     * @throws ResponseWriteException if a response could not be written completely; nothing more may then be sent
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
            throw new ResponseWriteException("Failed to read the remaining records of a response", e);
        }
    }

    @SuppressWarnings("CatchingUnchecked") // After any failure, the rest of the response is missing.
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

    /** Called after a flush. Releases the memory of the copied records once the socket has accepted them. */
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
        var _ = context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> onSocketDrained(context));
    }

    /** Netty calls a listener on the event loop that made the write, which the connection may have left since. */
    private void onSocketDrained(ChannelHandlerContext context) {
        EventLoop loop = context.channel().eventLoop();
        if (loop.inEventLoop()) {
            awaitsSocket = false;
            flushed(context);
        } else {
            loop.execute(() -> onSocketDrained(context));
        }
    }

    /** Discards all responses because the connection has closed. */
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

    /** Discards a response that can no longer be sent. */
    static void drop(InFlightRequest inFlightRequest) {
        Response response = inFlightRequest.response();
        if (response != null) {
            ResponseEncoder.drop(response);
        }
    }

    /** Thrown when a response could not be written completely. */
    static final class ResponseWriteException extends Exception {
        private static final long serialVersionUID = 1;

        ResponseWriteException(String message, Throwable cause) {
            super(message, cause);
        }

        ResponseWriteException(InFlightRequest inFlightRequest, Throwable cause) {
            super(
                    "Failed to write the response to %s version %d"
                            .formatted(inFlightRequest.key, inFlightRequest.version),
                    cause);
        }
    }
}
