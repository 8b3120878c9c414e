package io.odradek.broker.control;

import io.grpc.Attributes;
import io.grpc.ChannelCredentials;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.tls.ControllerTls;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens connections to controllers with TLS, a SASL login, or both. Thread-safe. */
public final class ControllerConnector implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final long HANDSHAKE_TIMEOUT_MS = 15_000;
    private static final int SASL_MESSAGE_BYTES_MAX = 512 << 10;
    private static final int DEFAULT_PORT = 9093;

    private final @Nullable ControllerTls tls;
    private final @Nullable SaslLogin login;

    private ControllerConnector(@Nullable ControllerTls tls, @Nullable SaslLogin login) {
        this.tls = tls;
        this.login = login;
    }

    /** At least one of the two is not null. */
    public static ChannelCredentials credentials(@Nullable ControllerTls tls, @Nullable SaslLogin login) {
        return InternalNettyChannelCredentials.create(new InternalProtocolNegotiator.ClientFactory() {
            @Override
            public InternalProtocolNegotiator.ProtocolNegotiator newNegotiator() {
                return new ControllerConnector(tls, login);
            }

            @Override
            public int getDefaultPort() {
                return DEFAULT_PORT;
            }
        });
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of(tls == null ? "http" : "https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        String host = grpc.getAuthority().replaceFirst(":\\d+$", "").replaceAll("[\\[\\]]", "");
        return GrpcHandshakeGate.to(grpc, HANDSHAKE_TIMEOUT_MS, channel -> handlers(channel, host));
    }

    private List<ChannelHandler> handlers(Channel channel, String host) {
        List<ChannelHandler> handlers = new ArrayList<>();
        if (tls != null) {
            handlers.add(tls.connect(channel.alloc(), host, ((InetSocketAddress) channel.remoteAddress()).getPort()));
            handlers.add(new TlsOutcome(login == null));
        }
        if (login != null) {
            handlers.add(new SaslFrameEncoder());
            handlers.add(new SaslFrameDecoder(SASL_MESSAGE_BYTES_MAX));
            handlers.add(new SaslInitiator(login, host));
        }
        return handlers;
    }

    @Override
    public void close() {}

    /** Reports the end of the TLS handshake. */
    private static final class TlsOutcome extends ChannelInboundHandlerAdapter {
        private final boolean isLastStep;

        TlsOutcome(boolean isLastStep) {
            this.isLastStep = isLastStep;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (!(event instanceof SslHandshakeCompletionEvent done)) {
                context.fireUserEventTriggered(event);
            } else if (!done.isSuccess()) {
                context.fireExceptionCaught(Status.UNAVAILABLE
                        .withDescription("the TLS handshake failed")
                        .withCause(done.cause())
                        .asRuntimeException());
            } else if (isLastStep) {
                context.fireUserEventTriggered(new GrpcHandshakeGate.Ready(Attributes.EMPTY));
            }
        }
    }

    /** Writes {@link SaslFrame}s, and wraps gRPC's bytes in data frames. Confined to its event loop. */
    static final class SaslFrameEncoder extends ChannelOutboundHandlerAdapter {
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
}
