package io.odradek.broker.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.odradek.broker.tls.Tls;
import io.odradek.broker.tls.TlsException;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hears how a client's handshake ended, and who its certificate says it is. Confined to its loop. */
final class TlsGreeting extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(TlsGreeting.class);

    private final PortContext port;
    private final Peer peer;
    private final Tls tls;
    private final Authentication authentication;

    TlsGreeting(PortContext port, Peer peer, Tls tls, Authentication authentication) {
        this.port = port;
        this.peer = peer;
        this.tls = tls;
        this.authentication = authentication;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent done) {
            if (done.isSuccess()) {
                name(context);
            } else if (done.cause() instanceof ClosedChannelException) {
                LOG.debug("The connection of {} was closed before TLS had begun.", peer);
            } else {
                refuse(context, "its TLS handshake failed: " + why(done.cause()));
            }
        }
        context.fireUserEventTriggered(event);
    }

    private void name(ChannelHandlerContext context) {
        SSLEngine engine = context.pipeline().get(SslHandler.class).engine();
        if (!engine.getNeedClientAuth() && !engine.getWantClientAuth()) {
            return; // That nobody has shown a certificate would be told by an exception.
        }
        try {
            tls.keys().user(engine.getSession()).ifPresent(authentication::certified);
        } catch (TlsException e) {
            refuse(context, String.valueOf(e.getMessage()));
        }
    }

    private void refuse(ChannelHandlerContext context, String why) {
        port.rejected(peer, why);
        var _ = context.close();
    }

    private static String why(Throwable cause) {
        // Its message would have all that the client said.
        return cause instanceof NotSslRecordException ? "it does not speak TLS" : TlsException.reason(cause);
    }

    /** What breaks TLS was said already, or is the client's way to go. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof SSLException
                || (cause instanceof DecoderException && cause.getCause() instanceof SSLException)) {
            var _ = context.close();
        } else {
            context.fireExceptionCaught(cause);
        }
    }
}
