package io.odradek.broker.control;

import com.google.protobuf.ByteString;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.CorruptedFrameException;
import java.util.List;

/** Turns frames into {@link SaslFrame}s, and passes on the payload of data frames as it arrives. Confined to its event loop. */
final class SaslFrameDecoder extends ByteToMessageDecoder {
    private final int messageBytesMax;
    private int dataBytesLeft;
    private boolean broken;

    SaslFrameDecoder(int messageBytesMax) {
        this.messageBytesMax = messageBytesMax;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (broken) {
            in.skipBytes(in.readableBytes());
        } else if (dataBytesLeft > 0) {
            int bytes = Math.min(dataBytesLeft, in.readableBytes());
            dataBytesLeft -= bytes;
            out.add(in.readRetainedSlice(bytes));
        } else if (in.readableBytes() >= SaslFrame.HEADER_BYTES) {
            decodeFrame(in, out);
        }
    }

    private void decodeFrame(ByteBuf in, List<Object> out) {
        SaslFrame.Type type = SaslFrame.Type.of(in.getByte(in.readerIndex()))
                .orElseThrow(
                        () -> corrupt(
                                "the peer does not use SASL on this connection; compare listener.security.protocol.map on both nodes"));
        int length = in.getInt(in.readerIndex() + 1);
        if (length < 0 || (type != SaslFrame.Type.DATA && length > messageBytesMax)) {
            throw corrupt("a SASL message has %d bytes, and the limit is %d".formatted(length, messageBytesMax));
        }
        if (type == SaslFrame.Type.DATA) {
            in.skipBytes(SaslFrame.HEADER_BYTES);
            dataBytesLeft = length;
        } else if (in.readableBytes() - SaslFrame.HEADER_BYTES >= length) {
            in.skipBytes(SaslFrame.HEADER_BYTES);
            out.add(new SaslFrame(type, ByteString.copyFrom(in.readSlice(length).nioBuffer())));
        }
    }

    private CorruptedFrameException corrupt(String reason) {
        broken = true;
        return new CorruptedFrameException(reason);
    }
}
