package io.odradek.broker.control;

import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.odradek.broker.sasl.LoginAuditLog;
import io.odradek.broker.tls.TlsException;
import io.odradek.wire.plugin.PrincipalBuilderPlugin;
import io.odradek.wire.runtime.ControlPeer;
import java.net.InetAddress;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Determines the principal of a connection to the controller listener, and ends the handshake. Confined to its event loop. */
final class PeerIdentifier extends ChannelInboundHandlerAdapter {
    private final ControllerListener listener;
    private final InetAddress address;
    private @Nullable SSLSession session;
    private boolean decided;

    PeerIdentifier(ControllerListener listener, InetAddress address) {
        this.listener = listener;
        this.address = address;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!decided && listener.sasl() == null && context.pipeline().get(SslHandler.class) == null) {
            identified(context, new PeerIdentity.Unknown("the connection does not use TLS"));
        }
        context.fireChannelRead(message);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        switch (event) {
            case SslHandshakeCompletionEvent done
            when done.isSuccess() -> {
                session = context.pipeline().get(SslHandler.class).engine().getSession();
                if (listener.sasl() == null && !decided) {
                    identify(context, null);
                }
            }
            case SslHandshakeCompletionEvent failed -> tlsFailed(context, failed.cause());
            case SaslAcceptor.LoggedIn login -> identify(context, login);
            default -> context.fireUserEventTriggered(event);
        }
    }

    private void tlsFailed(ChannelHandlerContext context, Throwable cause) {
        // A health check connects and closes.
        if (!(cause instanceof ClosedChannelException)) {
            LoginAuditLog.NODE.failed(
                    listener.name(),
                    "SSL",
                    "",
                    address.getHostAddress(),
                    cause instanceof NotSslRecordException ? "it does not use TLS" : TlsException.reason(cause));
        }
        var _ = context.close();
    }

    private void identify(ChannelHandlerContext context, SaslAcceptor.@Nullable LoggedIn login) {
        decided = true;
        @Nullable PrincipalBuilderPlugin builder = listener.principalBuilder();
        if (builder == null) {
            identified(context, login == null ? byCertificate() : authenticated("User:" + login.user()));
            return;
        }
        var _ = builder.build(address, session, login == null ? null : login.identity())
                .handle((principal, failure) -> failure == null
                        ? authenticated(principal.toString())
                        : new PeerIdentity.Unknown("principal.builder.class failed for this connection"))
                .thenAcceptAsync(identity -> identified(context, identity), context.executor());
    }

    private PeerIdentity byCertificate() {
        try {
            return Objects.requireNonNull(listener.tls())
                    .keys()
                    .user(Objects.requireNonNull(session))
                    .map(user -> authenticated("User:" + user))
                    .orElse(new PeerIdentity.Unknown("the peer presented no certificate"));
        } catch (TlsException e) {
            return new PeerIdentity.Unknown(String.valueOf(e.getMessage()));
        }
    }

    private PeerIdentity authenticated(String principal) {
        return new PeerIdentity.Authenticated(principal, address.getHostAddress());
    }

    private void identified(ChannelHandlerContext context, PeerIdentity identity) {
        decided = true;
        ControlPeer peer = AdmittedPeer.watch(context.channel(), listener.admission(), identity);
        context.fireUserEventTriggered(new GrpcHandshakeGate.Ready(
                Attributes.newBuilder().set(ControlPeer.KEY, peer).build()));
    }
}
