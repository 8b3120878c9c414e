package io.odradek.broker.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.odradek.wire.codec.Response;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The in-flight requests of one connection, whose responses are written in request order. Another broker can exempt a
 * request, which then takes its place in the order only when it completes. Confined to the connection's event loop.
 *
 * <p>A response is serialized, and takes buffer memory, only when it is written. While the client has not read earlier
 * responses, it waits here as an object.
 */
final class ResponseQueue {
    /** With TLS, records are read into memory to be sent, so no more are while this much waits for the socket. */
    private static final int UNSENT_TLS_BYTES_MAX = 64 << 10;

    /** A consumer's fetch may wait long, and the responses behind it take heap meanwhile. Apache Kafka reads no request behind it. */
    private static final int BEHIND_CONSUMER_FETCH_MAX = 5;

    private final SocketServerContext port;
    private final ResponseWriter writer;
    private final ArrayDeque<InFlightRequest> inFlight = new ArrayDeque<>(1);
    private final List<InFlightRequest> overtakable = new ArrayList<>(0);
    private final ConnectionMemory.Account memory;
    private final IntPredicate reserveMemory;
    private final ClientConnection connection;
    private final long unsentBytesMax;

    /** The memory of records in responses that wait here. */
    private long queuedRecordBytes;

    /** That of the largest response since the socket was drained. A response holds all of it until its last byte is sent. */
    private long writtenRecordBytes;

    /** There is more to write once the socket has taken what is written. */
    private boolean blocked;

    private boolean awaitsSocket;

    // When the socket was last seen to lag behind and yet move, and how much it had left to take.
    private long progressNanos = System.nanoTime();
    private long backlog;

    private boolean writing;
    private boolean closed;

    /**
     * @param encrypted whether the connection uses TLS
     */
    ResponseQueue(
            SocketServerContext port, boolean encrypted, ConnectionMemory.Account memory, ClientConnection connection) {
        this.port = port;
        this.writer = new ResponseWriter(encrypted, port.connectionMemory());
        this.memory = memory;
        this.reserveMemory = memory::tryAddOutput;
        this.connection = connection;
        this.unsentBytesMax = encrypted ? UNSENT_TLS_BYTES_MAX : Long.MAX_VALUE;
    }

    boolean isBlocked() {
        return blocked;
    }

    /** Whether the socket has taken every response. */
    boolean isDrained(ChannelHandlerContext context) {
        return size() == 0 && writer.isEmpty() && unsentBytes(context) == 0;
    }

    /** Whether the socket has yet to take something that is written. */
    boolean awaitsSocket() {
        return awaitsSocket;
    }

    /** The time since a client that reads slowly last took some bytes. Within a response, only these calls notice that. */
    long nanosSinceProgress(ChannelHandlerContext context, long nowNanos) {
        if (awaitsSocket && backlog(context) != backlog) {
            noteProgress(context, nowNanos);
        }
        return nowNanos - progressNanos;
    }

    private void noteProgress(ChannelHandlerContext context, long nowNanos) {
        progressNanos = nowNanos;
        backlog = backlog(context);
    }

    /** A number that changes whenever the socket takes bytes, even those of a file region. */
    private static long backlog(ChannelHandlerContext context) {
        @Nullable ChannelOutboundBuffer pending = context.channel().unsafe().outboundBuffer();
        return pending == null ? 0 : pending.totalPendingWriteBytes() - pending.currentProgress();
    }

    /** Called when a request has its response. */
    void completed(InFlightRequest inFlightRequest) {
        queuedRecordBytes += ResponseEncoder.heldBytes(inFlightRequest.response());
        if (inFlightRequest.isOvertakable() && overtakable.remove(inFlightRequest)) {
            inFlight.add(inFlightRequest);
        }
    }

    int size() {
        return inFlight.size() + overtakable.size();
    }

    /** Whether no further request may be read. */
    boolean isFull() {
        return size() >= port.settings().inFlightMax()
                || (inFlight.size() > BEHIND_CONSUMER_FETCH_MAX
                        && inFlight.element().isWaitingConsumerFetch());
    }

    /** Appends a request to the queue. */
    void add(InFlightRequest inFlightRequest) {
        (inFlightRequest.isOvertakable() ? overtakable : inFlight).add(inFlightRequest);
        port.metrics().times(inFlightRequest.key).addInFlight(closed ? 0 : 1);
    }

    /**
     * Writes, without flushing, the completed responses at the head of the queue while the channel is writable.
     *
     * @return whether the caller must flush
     * @throws ResponseWriteException if a response could not be written completely; nothing more may then be sent
     */
    boolean write(ChannelHandlerContext context) throws ResponseWriteException {
        if (writing) {
            return false;
        }
        writing = true;
        try {
            boolean wrote = false;
            blocked = false;
            while (!closed && context.channel().isWritable() && hasMore()) {
                charge(context);
                long unsent = unsentBytes(context);
                if (unsent > unsentBytesMax
                        || (unsent > 0 && port.connectionMemory().isShort())) {
                    blocked = true;
                    break;
                }
                if (sendMore(context)) {
                    wrote = true;
                    continue;
                }
                InFlightRequest head = inFlight.remove();
                port.metrics().times(head.key).addInFlight(-1);
                Response response = head.response();
                if (response != null) {
                    write(context, head, response);
                    wrote = true;
                }
                head.recordMetrics(port.metrics());
            }
            charge(context);
            return wrote || (blocked && !awaitsSocket);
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
        long recordBytes = queuedRecordBytes == 0 ? 0 : ResponseEncoder.heldBytes(response);
        queuedRecordBytes -= recordBytes;
        writtenRecordBytes = Math.max(writtenRecordBytes, recordBytes);
        try {
            port.metrics().sent(ResponseEncoder.write(context, writer, inFlightRequest, response, reserveMemory));
        } catch (Throwable e) {
            ResponseEncoder.drop(response);
            throw new ResponseWriteException(inFlightRequest, e);
        }
    }

    private boolean hasMore() {
        return !writer.isEmpty() || (!inFlight.isEmpty() && inFlight.element().isComplete());
    }

    /** File regions count only with a small overhead. */
    private static long unsentBytes(ChannelHandlerContext context) {
        @Nullable ChannelOutboundBuffer pending = context.channel().unsafe().outboundBuffer();
        return pending == null ? 0 : pending.totalPendingWriteBytes();
    }

    private void charge(ChannelHandlerContext context) {
        long unsent = unsentBytes(context);
        if (unsent == 0 && writer.isEmpty()) {
            writtenRecordBytes = 0;
        }
        memory.setOutput(unsent + writer.heldBytes() + queuedRecordBytes + writtenRecordBytes);
    }

    /** Called after a flush. Releases the memory of what the socket has taken, now and once it has taken the rest. */
    void flushed(ChannelHandlerContext context) {
        if (closed) {
            return;
        }
        charge(context);
        if (unsentBytes(context) == 0) {
            if (blocked) {
                connection.resumeWriting(context);
            }
        } else if (!awaitsSocket) {
            awaitsSocket = true;
            noteProgress(context, System.nanoTime());
            var _ = context.writeAndFlush(Unpooled.EMPTY_BUFFER)
                    .addListener(_ -> connection.onLoopLater(() -> {
                        awaitsSocket = false;
                        noteProgress(context, System.nanoTime());
                        flushed(context);
                    }));
        }
    }

    /** Discards all responses because the connection has closed. */
    void close() {
        closed = true;
        writer.close();
        inFlight.addAll(overtakable);
        overtakable.clear();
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
