package io.odradek.broker.control;

import io.grpc.Attributes;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.grpc.netty.ProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Withholds a connection from gRPC until the TLS and SASL handlers before it have sent {@link Ready}, and closes it if
 * the handshake times out. Confined to the connection's event loop.
 */
final class GrpcHandshakeGate extends ChannelInboundHandlerAdapter {
    /** An HTTP/2 peer sends no more than its flow-control window before it gets a response. */
    private static final int EARLY_BYTES_MAX = 256 << 10;

    private final GrpcHttp2ConnectionHandler grpc;
    private final Function<Channel, List<ChannelHandler>> handshakeHandlers;
    private final long timeoutMs;
    private final List<ByteBuf> early = new ArrayList<>();
    private int earlyBytes;
    private @Nullable ProtocolNegotiationEvent negotiation;
    private @Nullable Ready ready;
    private @Nullable Future<?> timeout;

    /** The event that ends the handshake, with the connection attributes to pass to gRPC. */
    record Ready(Attributes attributes) {}

    private GrpcHandshakeGate(
            GrpcHttp2ConnectionHandler grpc,
            long timeoutMs,
            Function<Channel, List<ChannelHandler>> handshakeHandlers) {
        this.grpc = grpc;
        this.timeoutMs = timeoutMs;
        this.handshakeHandlers = handshakeHandlers;
    }

    /** @param handshakeHandlers creates the handlers of the handshake, in pipeline order, once the channel is connected */
    static ChannelHandler to(
            GrpcHttp2ConnectionHandler grpc,
            long timeoutMs,
            Function<Channel, List<ChannelHandler>> handshakeHandlers) {
        return InternalProtocolNegotiators.waitUntilActiveHandler(
                new GrpcHandshakeGate(grpc, timeoutMs, handshakeHandlers), grpc.getNegotiationLogger());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        timeout = context.executor()
                .schedule(
                        () -> fail(context, "the handshake took more than %d ms".formatted(timeoutMs)),
                        timeoutMs,
                        TimeUnit.MILLISECONDS);
        for (ChannelHandler handler : handshakeHandlers.apply(context.channel())) {
            context.pipeline().addBefore(context.name(), null, handler);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        switch (event) {
            case ProtocolNegotiationEvent negotiationEvent -> negotiation = negotiationEvent;
            case Ready done -> ready = done;
            default -> context.fireUserEventTriggered(event);
        }
        if (negotiation != null
                && ready != null
                && !context.isRemoved()
                && context.channel().isActive()) {
            handOver(context, negotiation, ready.attributes);
        }
    }

    private void handOver(ChannelHandlerContext context, ProtocolNegotiationEvent event, Attributes peerAttributes) {
        List<ByteBuf> received = List.copyOf(early);
        early.clear();
        Attributes all = InternalProtocolNegotiationEvent.getAttributes(event).toBuilder()
                .setAll(peerAttributes)
                .build();
        context.pipeline().replace(this, null, InternalProtocolNegotiators.grpcNegotiationHandler(grpc));
        context.fireUserEventTriggered(InternalProtocolNegotiationEvent.withAttributes(event, all));
        received.forEach(context::fireChannelRead);
        context.fireChannelReadComplete();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        early.add(bytes);
        earlyBytes += bytes.readableBytes();
        if (earlyBytes > EARLY_BYTES_MAX) {
            fail(context, "the peer sent too much data before the end of the handshake");
        }
    }

    private static void fail(ChannelHandlerContext context, String reason) {
        context.fireExceptionCaught(Status.UNAVAILABLE.withDescription(reason).asRuntimeException());
        var _ = context.close();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (timeout != null) {
            timeout.cancel(false);
        }
        early.forEach(ByteBuf::release);
        early.clear();
    }
}
