package io.odradek.broker.control;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells Kafka clients from nodes by the first byte after TLS, and then leaves the pipeline. A Kafka request begins with
 * its length, whose first byte is 0; neither HTTP/2's preface nor a {@link SaslFrame} begins with 0. Confined to the
 * connection's event loop.
 */
final class ProtocolDetector extends ChannelInboundHandlerAdapter {
    private final ControllerListener.KafkaClients kafka;

    /** Withheld until the peer is known to be a node, because gRPC writes its settings once the handshake has ended. */
    private @Nullable Object endOfHandshake;

    /** @param endOfHandshake the event to fire for a node, if no handshake provides one */
    ProtocolDetector(ControllerListener.KafkaClients kafka, GrpcHandshakeGate.@Nullable Ready endOfHandshake) {
        this.kafka = kafka;
        this.endOfHandshake = endOfHandshake;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent done && done.isSuccess()) {
            endOfHandshake = done;
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!bytes.isReadable()) {
            bytes.release();
            return;
        }
        if (bytes.getByte(bytes.readerIndex()) == 0) {
            serveKafkaClient(context);
        } else if (endOfHandshake != null) {
            context.fireUserEventTriggered(endOfHandshake);
        }
        context.fireChannelRead(bytes);
        if (!context.isRemoved()) {
            context.pipeline().remove(this);
        }
    }

    /** Removes the handlers that lead to gRPC, so that nothing on this connection can reach it. */
    private void serveKafkaClient(ChannelHandlerContext context) {
        ChannelPipeline pipeline = context.pipeline();
        List<String> names = List.copyOf(pipeline.toMap().keySet());
        names.subList(names.indexOf(context.name()) + 1, names.size()).forEach(pipeline::remove);
        KafkaFrameChannel channel = new KafkaFrameChannel(context.channel(), kafka);
        pipeline.addLast(channel);
        kafka.acceptor().accept(channel);
    }
}
