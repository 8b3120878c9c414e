package io.odradek.broker.control;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;

/** Writes {@link SaslFrame}s, and wraps gRPC's bytes in data frames. Confined to its event loop. */
final class SaslFrameEncoder extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        ByteBuf payload = message instanceof SaslFrame frame
                ? Unpooled.wrappedBuffer(frame.payload().toByteArray())
                : (ByteBuf) message;
        SaslFrame.Type type = message instanceof SaslFrame frame ? frame.type() : SaslFrame.Type.DATA;
        // If the header cannot be written, neither can the payload, whose promise reports it.
        var _ = context.write(context.alloc()
                .ioBuffer(SaslFrame.HEADER_BYTES)
                .writeByte(type.code)
                .writeInt(payload.readableBytes()));
        var _ = context.write(payload, promise);
    }
}
