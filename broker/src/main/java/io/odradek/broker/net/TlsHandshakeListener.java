package io.odradek.broker.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.odradek.broker.tls.ListenerTls;
import io.odradek.broker.tls.TlsException;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hears how a client's handshake ended, and who its certificate says it is. Confined to its loop. */
final class TlsHandshakeListener extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(TlsHandshakeListener.class);

    private final SocketServerContext port;
    private final ClientEndpoint peer;
    private final ListenerTls tls;
    private final ServerAuthenticator authenticator;

    TlsHandshakeListener(SocketServerContext port, ClientEndpoint peer, ListenerTls tls, ServerAuthenticator authenticator) {
        this.port = port;
        this.peer = peer;
        this.tls = tls;
        this.authenticator = authenticator;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent completion) {
            if (completion.isSuccess()) {
                extractPrincipal(context);
            } else if (completion.cause() instanceof ClosedChannelException) {
                LOG.debug("The connection of {} was closed before TLS had begun.", peer);
            } else {
                reject(context, "its TLS handshake failed: " + describe(completion.cause()));
            }
        }
        context.fireUserEventTriggered(event);
    }

    private void extractPrincipal(ChannelHandlerContext context) {
        SSLEngine engine = context.pipeline().get(SslHandler.class).engine();
        if (!engine.getNeedClientAuth() && !engine.getWantClientAuth()) {
            return; // That nobody has shown a certificate would be told by an exception.
        }
        try {
            tls.keys().user(engine.getSession()).ifPresent(authenticator::onClientCertificate);
        } catch (TlsException e) {
            reject(context, String.valueOf(e.getMessage()));
        }
    }

    private void reject(ChannelHandlerContext context, String reason) {
        port.rejected(peer, reason);
        var _ = context.close();
    }

    private static String describe(Throwable cause) {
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
