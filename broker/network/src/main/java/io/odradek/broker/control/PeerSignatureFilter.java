package io.odradek.broker.control;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.odradek.broker.tls.ClientSignatureScanner;
import javax.net.ssl.SSLHandshakeException;

/** Fails a TLS handshake that the peer signs with SHA-1, for the copy of Netty inside gRPC. Confined to its event loop. */
final class PeerSignatureFilter extends ChannelInboundHandlerAdapter {
    private final ClientSignatureScanner scanner = new ClientSignatureScanner();

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        switch (scanner.scan(bytes.nioBuffer())) {
            case UNDECIDED -> context.fireChannelRead(bytes);
            case PASSED -> {
                context.fireChannelRead(bytes);
                if (!context.isRemoved()) {
                    context.pipeline().remove(this);
                }
            }
            case WEAK -> {
                bytes.release();
                context.fireUserEventTriggered(new SslHandshakeCompletionEvent(
                        new SSLHandshakeException(ClientSignatureScanner.REJECTION_REASON)));
                var _ = context.close();
            }
        }
    }
}
