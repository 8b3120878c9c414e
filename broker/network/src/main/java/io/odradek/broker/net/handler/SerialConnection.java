package io.odradek.broker.net.handler;

import com.google.protobuf.ByteString;
import io.odradek.broker.sasl.LoginAuditLog;
import io.odradek.broker.sasl.LoginSettings;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.BrokerTokens;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.RequestHeader;
import io.odradek.wire.message.SaslAuthenticateRequest;
import io.odradek.wire.message.SaslHandshakeRequest;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Kafka connection whose socket belongs to another server, such as the controller listener. It authenticates like a
 * {@code ClientConnection}, but reads a request only after the previous response has been sent, so it needs no queue.
 * Confined to its event loop.
 */
public final class SerialConnection {
    private static final Logger LOG = LoggerFactory.getLogger(SerialConnection.class);
    private static final long AUTHENTICATION_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The socket, after TLS. Thread-safe. Its futures fail once it is closed. */
    public interface FrameChannel {
        InetAddress address();

        /** Null if the connection does not use TLS. */
        @Nullable
        SSLSession tlsSession();

        /** Reads the next frame, without its length prefix. A larger frame closes the connection. */
        CompletableFuture<ByteBuffer> read(int bytesMax);

        /** Completes when the operating system has taken the bytes. */
        CompletableFuture<Void> write(ByteBuffer bytes);

        /** @param reason a lower-case phrase for the log */
        void close(String reason);
    }

    /**
     * What the connections of one listener share.
     *
     * @param requestBytesMax the maximum request size after authentication
     */
    public record Listener(String name, LoginSettings logins, int requestBytesMax, Shard shard) {}

    private final Listener listener;
    private final FrameChannel channel;
    private final HandlerRegistry handlers;
    private final ServerAuthenticator authenticator;
    private Shard.@Nullable Timer authenticationTimeout;

    public SerialConnection(Listener listener, FrameChannel channel, HandlerRegistry handlers) {
        this.listener = listener;
        this.channel = channel;
        this.handlers = handlers;
        this.authenticator = new ServerAuthenticator(listener.logins, InstantSource.system(), new LoginTransport());
    }

    /**
     * Serves requests until the connection closes.
     *
     * @param certificateUser the user name of the client's certificate, if it presented one
     */
    public void start(Optional<String> certificateUser) {
        certificateUser.ifPresent(authenticator::onClientCertificate);
        if (!authenticator.isAuthenticated()) {
            authenticationTimeout = listener.shard.schedule(
                    () -> channel.close("the client did not authenticate within 30 s"), AUTHENTICATION_TIMEOUT_NANOS);
        }
        if (authenticator.needsPrincipal()) {
            then(authenticator.buildPrincipal(), _ -> finishAuthenticationStep(Optional.empty()));
        } else {
            readNext();
        }
    }

    private void readNext() {
        int bytesMax = listener.requestBytesMax;
        if (authenticator.isAuthenticated()) {
            cancelAuthenticationTimeout();
        } else {
            bytesMax = Math.min(bytesMax, listener.logins.receiveBytesMax());
        }
        then(channel.read(bytesMax), this::dispatch);
    }

    private void dispatch(ByteBuffer frame) {
        if (authenticator.awaitsRawToken()) {
            then(
                    authenticator.authenticate(ByteString.copyFrom(frame)),
                    token -> finishAuthenticationStep(token.map(SerialConnection::rawFrame)));
            return;
        }
        WireReader in = new WireReader(frame);
        RequestHeader header = Frames.readRequestHeader(in);
        short version = header.requestApiVersion();
        @Nullable ApiHandler<?> handler = handlers.find(header.requestApiKey());
        if (handler == null) {
            close(Frames.apiKey(header) + " is not served by this listener");
        } else if (version < handler.minVersion() || version > handler.maxVersion()) {
            handler.unsupportedVersion()
                    .ifPresentOrElse(
                            response -> send(OutFrame.response(header.correlationId(), response, (short) 0)
                                    .toBuffer()),
                            () -> close("%s version %d is not supported".formatted(handler.key(), version)));
        } else if (authenticator.handles(handler.key())) {
            authenticate(header, Frames.readRequestBody(in, header));
        } else if (handler.key() == ApiKey.API_VERSIONS
                || authenticator.blockedReason().isEmpty()) {
            handle(handler, header, Frames.readRequestBody(in, header));
        } else {
            close("the client sent %s %s".formatted(handler.key(), authenticator.blockedReason()));
        }
    }

    private void authenticate(RequestHeader header, Request body) {
        if (body instanceof SaslHandshakeRequest handshake) {
            finishAuthenticationStep(
                    Optional.of(encode(header, authenticator.handshake(handshake, header.requestApiVersion()))));
        } else {
            then(
                    authenticator.authenticate((SaslAuthenticateRequest) body),
                    response -> finishAuthenticationStep(response.map(it -> encode(header, it))));
        }
    }

    /** After a failure, the response is delayed and the connection is then closed. */
    private void finishAuthenticationStep(Optional<ByteBuffer> response) {
        String failure = authenticator.closeReason();
        if (failure.isEmpty()) {
            response.ifPresentOrElse(this::send, this::readNext);
            return;
        }
        listener.shard.schedule(
                () -> response.ifPresentOrElse(
                        bytes -> then(channel.write(bytes), _ -> close(failure)), () -> close(failure)),
                TimeUnit.MILLISECONDS.toNanos(listener.logins.failureDelayMs()));
    }

    @SuppressWarnings("unchecked") // The API key determines the body's type.
    private <Q extends Request> void handle(ApiHandler<Q> handler, RequestHeader header, Request body) {
        RequestContext context = new RequestContext(
                header.requestApiVersion(),
                Objects.requireNonNullElse(header.clientId(), ""),
                channel.address().getHostAddress(),
                authenticator.principal(),
                authenticator.isByToken(),
                listener.name,
                listener.shard,
                ClientSoftware.UNKNOWN,
                null,
                TopicPermissions.ALL,
                authenticator.pluginPrincipal(),
                BrokerTokens.of(header));
        handler.handle(context, (Q) body, new Responder() {
            @Override
            public void reply(Response response) {
                later(() -> send(encode(header, response)));
            }

            @Override
            public void noReply() {
                later(SerialConnection.this::readNext);
            }

            @Override
            public void close(String reason) {
                later(() -> SerialConnection.this.close(reason));
            }
        });
    }

    private static ByteBuffer encode(RequestHeader header, Response response) {
        return OutFrame.response(header.correlationId(), response, header.requestApiVersion())
                .toBuffer();
    }

    private static ByteBuffer rawFrame(ByteString token) {
        return ByteBuffer.allocate(Integer.BYTES + token.size())
                .putInt(token.size())
                .put(token.asReadOnlyByteBuffer())
                .flip();
    }

    private void send(ByteBuffer bytes) {
        then(channel.write(bytes), _ -> readNext());
    }

    private <T> void then(CompletableFuture<T> step, Consumer<T> next) {
        var _ = step.whenComplete((value, failure) -> later(() -> {
            if (failure == null) {
                next.accept(value);
            } else {
                close("the connection failed");
            }
        }));
    }

    /** Runs a step on the event loop. If it throws, only this connection is affected. */
    private void later(Runnable step) {
        listener.shard.execute(() -> {
            try {
                step.run();
            } catch (MalformedMessageException | UnsupportedVersionException e) {
                close(String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                LOG.error(
                        "Failed to serve a request from {} at {}. This is a bug.", channel.address(), listener.name, e);
                close("its request failed");
            }
        });
    }

    private void close(String reason) {
        cancelAuthenticationTimeout();
        authenticator.closed();
        channel.close(reason);
    }

    private void cancelAuthenticationTimeout() {
        if (authenticationTimeout != null) {
            authenticationTimeout.cancel();
            authenticationTimeout = null;
        }
    }

    private final class LoginTransport implements ServerAuthenticator.Transport {
        @Override
        public Executor loop() {
            return listener.shard::execute;
        }

        @Override
        public InetAddress address() {
            return channel.address();
        }

        @Override
        public @Nullable SSLSession tlsSession() {
            return channel.tlsSession();
        }

        @Override
        public void failed(String mechanism, String claimedUser, String reason) {
            LoginAuditLog.NODE.failed(
                    listener.name, mechanism, claimedUser, address().getHostAddress(), reason);
        }
    }
}
