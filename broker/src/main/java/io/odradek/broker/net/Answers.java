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
final class Answers {
    private final PortContext port;
    private final Outlet outlet;
    private final ArrayDeque<Exchange> inFlight = new ArrayDeque<>();
    private final IntPredicate room = this::takeRoom;
    private long copied;
    private boolean awaitsSocket;
    private boolean writing;
    private boolean closed;

    /**
     * @param encrypts whether TLS stands between here and the socket
     */
    Answers(PortContext port, boolean encrypts) {
        this.port = port;
        this.outlet = new Outlet(encrypts);
    }

    int size() {
        return inFlight.size();
    }

    /** A request takes its place. */
    void expect(Exchange exchange) {
        inFlight.add(exchange);
        port.metrics().times(exchange.key).waiting(closed ? 0 : 1);
    }

    /**
     * Writes, without flushing, every answer whose turn it is and that the client has room for.
     *
     * @return whether there was any
     * @throws UnwritableAnswerException when one could not be written, or only a part of it:
     *     nothing more may be sent
     */
    boolean write(ChannelHandlerContext context) throws UnwritableAnswerException {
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
                Exchange head = inFlight.peek();
                if (head == null || !head.isComplete()) {
                    break;
                }
                inFlight.poll();
                port.metrics().times(head.key).waiting(-1);
                Response response = head.response();
                if (response != null) {
                    write(context, head, response);
                    wrote = true;
                }
                head.count(port.metrics());
            }
            return wrote;
        } finally {
            writing = false;
        }
    }

    private boolean sendMore(ChannelHandlerContext context) throws UnwritableAnswerException {
        try {
            return outlet.sendMore(context);
        } catch (IOException e) {
            throw new UnwritableAnswerException("The rest of an answer cannot be read", e);
        }
    }

    @SuppressWarnings("CatchingUnchecked") // Whatever it is, the rest of the answer is missing.
    private void write(ChannelHandlerContext context, Exchange exchange, Response response)
            throws UnwritableAnswerException {
        try {
            port.metrics().sent(ResponseEncoder.write(context, outlet, exchange, response, room));
        } catch (Throwable e) {
            ResponseEncoder.drop(response);
            throw new UnwritableAnswerException(exchange, e);
        }
    }

    private boolean takeRoom(int bytes) {
        if (!port.answers().tryTake(bytes)) {
            return false;
        }
        copied += bytes;
        return true;
    }

    /** After a flush: what the socket has taken is not charged any more. */
    void flushed(ChannelHandlerContext context) {
        if (copied == 0 || awaitsSocket) {
            return;
        }
        @Nullable ChannelOutboundBuffer left = context.channel().unsafe().outboundBuffer();
        if (left == null || left.isEmpty()) {
            port.answers().release(copied);
            copied = 0;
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
        outlet.close();
        for (Exchange exchange : inFlight) {
            port.metrics().times(exchange.key).waiting(-1);
            if (exchange.isComplete()) {
                drop(exchange);
            }
        }
        inFlight.clear();
    }

    /** An answer came after the end. */
    static void drop(Exchange exchange) {
        Response response = exchange.response();
        if (response != null) {
            ResponseEncoder.drop(response);
        }
    }
}
