package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.odradek.broker.tls.ClientSignatureScanner;
import javax.net.ssl.SSLHandshakeException;

/**
 * Precedes the TLS handler in the pipeline and fails any handshake that the client signs with SHA-1. Confined to its
 * event loop.
 */
final class ClientSignatureFilter extends ChannelInboundHandlerAdapter {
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
