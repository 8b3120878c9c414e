package io.odradek.broker.control;

import com.google.protobuf.ByteString;
import io.grpc.Attributes;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.CorruptedFrameException;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.tls.TlsException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node's side of a SASL login at a controller. It repeats the login before the session expires. Confined to its event loop. */
final class SaslInitiator extends ChannelInboundHandlerAdapter {
    private final SaslLogin login;
    private final String host;
    private SaslLogin.@Nullable Conversation conversation;
    private @Nullable Future<?> reauthentication;
    private boolean awaitsStep;
    private boolean loggedIn;

    SaslInitiator(SaslLogin login, String host) {
        this.login = login;
        this.host = host;
    }

    /** Over TLS, the first message waits in the TLS handler until the controller's certificate is verified. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        begin(context);
    }

    private void begin(ChannelHandlerContext context) {
        SaslLogin.Conversation started = login.begin(host);
        conversation = started;
        after(context, started.firstAsync(), first -> {
            var _ = context.write(new SaslFrame(SaslFrame.Type.BEGIN, ByteString.copyFromUtf8(login.mechanism())));
            respond(context, first);
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof SaslFrame(SaslFrame.Type type, ByteString payload))) {
            context.fireChannelRead(message);
        } else if (type == SaslFrame.Type.REFUSED) {
            fail(context, payload.toStringUtf8().replaceAll("\\p{Cntrl}", "?"));
        } else if (conversation == null || awaitsStep) {
            fail(context, "the controller sent a SASL message out of order");
        } else if (type == SaslFrame.Type.CHALLENGE) {
            after(context, conversation.nextAsync(payload), next -> respond(context, next.orElse(ByteString.EMPTY)));
        } else if (type == SaslFrame.Type.ACCEPTED && payload.size() >= Long.BYTES) {
            long lifetimeMs = payload.asReadOnlyByteBuffer().getLong();
            after(context, conversation.nextAsync(payload.substring(Long.BYTES)), next -> {
                if (next.isPresent()) {
                    fail(context, "the controller ended the login without proving its own identity");
                } else {
                    accepted(context, lifetimeMs);
                }
            });
        } else {
            fail(context, "the controller sent a malformed SASL message");
        }
    }

    private void accepted(ChannelHandlerContext context, long lifetimeMs) {
        conversation = null;
        if (lifetimeMs > 0) {
            reauthentication =
                    context.executor().schedule(() -> begin(context), lifetimeMs / 3 * 2, TimeUnit.MILLISECONDS);
        }
        if (!loggedIn) {
            loggedIn = true;
            context.fireUserEventTriggered(new GrpcHandshakeGate.Ready(Attributes.EMPTY));
        }
    }

    private <T> void after(ChannelHandlerContext context, CompletableFuture<T> step, Consumer<T> then) {
        awaitsStep = true;
        var _ = step.whenCompleteAsync(
                (result, failure) -> {
                    awaitsStep = false;
                    if (!context.channel().isActive()) {
                        return;
                    }
                    if (failure == null) {
                        then.accept(result);
                    } else {
                        fail(context, TlsException.reason(failure));
                    }
                },
                context.executor());
    }

    private static void respond(ChannelHandlerContext context, ByteString message) {
        var _ = context.writeAndFlush(new SaslFrame(SaslFrame.Type.RESPONSE, message));
    }

    private void fail(ChannelHandlerContext context, String reason) {
        context.fireExceptionCaught(Status.UNAUTHENTICATED
                .withDescription(
                        "the %s login at the controller listener failed: %s".formatted(login.mechanism(), reason))
                .asRuntimeException());
        var _ = context.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof CorruptedFrameException) {
            fail(context, TlsException.reason(cause));
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (reauthentication != null) {
            reauthentication.cancel(false);
        }
    }
}
