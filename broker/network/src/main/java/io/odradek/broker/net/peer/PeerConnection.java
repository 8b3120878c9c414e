package io.odradek.broker.net.peer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.odradek.broker.net.BadFrameException;
import io.odradek.broker.net.FrameAssembler;
import io.odradek.broker.net.peer.PeerClient.PeerResponseMemory;
import io.odradek.broker.sasl.KerberosMechanism;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.frame.OutFrame.Identity;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Netty implementation of a {@link PeerLink}, a connection to another broker. Confined to its event loop. */
final class PeerConnection extends ChannelInboundHandlerAdapter implements PeerLink {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

    private static final int LOGIN_TIMEOUT_MS = 2000;

    /** Includes a request to the KDC. */
    private static final int KERBEROS_LOGIN_TIMEOUT_MS = 15_000;

    /** Re-authenticate after this fraction of the session lifetime, early because the responses may be delayed. */
    private static final double REAUTHENTICATION_FRACTION = 0.5;

    private final String host;
    private final PeerResponseMemory memory;
    private final Events events;
    private final @Nullable SaslLogin login;
    private @Nullable InterBrokerAuthenticator authenticator;
    private boolean authenticated;
    private final SentRequests inFlight;
    private final Consumer<Response> receiver = this::onResponse;
    private @Nullable Channel channel;
    private @Nullable ChannelHandlerContext ctx;
    private @Nullable FrameAssembler frames;
    private @Nullable PeerResponseAdmission admission;
    private @Nullable ByteBuf delivering;
    private boolean closed;
    private boolean flushPending;

    /**
     * @param login the SASL login, or null if none is required
     */
    PeerConnection(
            Identity identity, String host, PeerResponseMemory memory, Events events, @Nullable SaslLogin login) {
        this.host = host;
        this.login = login;
        this.inFlight = new SentRequests(identity);
        this.memory = memory;
        this.events = events;
    }

    boolean isClosed() {
        return closed;
    }

    /** Records the channel of a new attempt to connect, at the broker's next address. */
    void onConnectAttempt(Channel attempt) {
        channel = attempt;
    }

    /** The handler is added only after connecting, when it is known which attempt succeeded. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (closed) {
            var _ = context.close();
            return;
        }
        ctx = context;
        frames = new FrameAssembler(context.alloc(), memory.maxResponseBytes(), PeerResponseMemory.RESPONSE_LIMIT);
        admission = new PeerResponseAdmission(memory.large(), context.executor(), () -> processResponses(context));
        if (login == null) {
            events.connected();
        } else {
            authenticate(context, login);
            boolean kerberos = login.mechanism().equals(KerberosMechanism.NAME);
            schedule(context, kerberos ? KERBEROS_LOGIN_TIMEOUT_MS : LOGIN_TIMEOUT_MS, () -> {
                if (!authenticated) {
                    fail("the peer did not respond to this broker's SASL login in time");
                }
            });
        }
    }

    private void authenticate(ChannelHandlerContext context, SaslLogin saslLogin) {
        if (!closed) {
            authenticator = new InterBrokerAuthenticator(this, saslLogin, host, context.executor());
            authenticator.start();
        }
    }

    private static void schedule(ChannelHandlerContext context, long ms, Runnable task) {
        var _ = context.executor().schedule(task, ms, TimeUnit.MILLISECONDS);
    }

    /**
     * Called when authentication has succeeded.
     *
     * @param sessionMs the session lifetime; 0 means unlimited
     */
    void onAuthenticated(long sessionMs) {
        authenticator = null;
        ChannelHandlerContext context = ctx;
        SaslLogin saslLogin = login;
        if (sessionMs > 0 && context != null && saslLogin != null) {
            schedule(context, (long) (sessionMs * REAUTHENTICATION_FRACTION), () -> authenticate(context, saslLogin));
        }
        if (!authenticated) {
            authenticated = true;
            events.connected();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (closed || frames == null) {
            bytes.release();
            return;
        }
        frames.add(bytes);
        processResponses(context);
    }

    /** Processes all complete responses, until one has to wait for memory. */
    private void processResponses(ChannelHandlerContext context) {
        try {
            while (!closed && frames != null && admission != null) {
                boolean admitted = admission.tryAdmit(frames.nextLength());
                context.channel().config().setAutoRead(admitted);
                ByteBuf frame = admitted ? frames.next() : null;
                if (frame == null) {
                    return;
                }
                try {
                    delivering = frame;
                    inFlight.deliver(frame.nioBuffer());
                } finally {
                    delivering = null;
                    frame.release();
                    admission.release();
                }
            }
        } catch (BadFrameException | MalformedMessageException | UnsupportedVersionException e) {
            fail("the peer sent a malformed response: " + e.getMessage());
        } catch (RuntimeException e) {
            // Also outside the pipeline: a stream must not continue after a response that was only partly applied.
            exceptionCaught(context, e);
        }
    }

    private void onResponse(Response response) {
        if (authenticator != null
                && (response.apiKey() == ApiKey.SASL_HANDSHAKE || response.apiKey() == ApiKey.SASL_AUTHENTICATE)) {
            authenticator.response(response);
        } else {
            events.response(response);
        }
    }

    @Override
    public Runnable retainResponse() {
        ByteBuf frame = Objects.requireNonNull(delivering, "no response is being delivered")
                .retain();
        Runnable releaseMemory = Objects.requireNonNull(admission).retain();
        return () -> {
            frame.release();
            releaseMemory.run();
        };
    }

    @Override
    public void send(Request request, short version) {
        write(request, version, false, receiver);
    }

    @Override
    public void call(Request request, short version, Consumer<Response> callback) {
        write(request, version, true, callback);
    }

    private void write(Request request, short version, boolean overtakable, Consumer<Response> onResponse) {
        ChannelHandlerContext context = ctx;
        if (closed || context == null) {
            return;
        }
        OutFrame frame = inFlight.add(request, version, overtakable, onResponse);
        ByteBuf buffer = context.alloc().directBuffer(frame.totalBytes(), frame.totalBytes());
        try {
            frame.writeWhole(buffer.internalNioBuffer(0, frame.totalBytes()));
            var _ = context.write(buffer.writerIndex(frame.totalBytes()).retain(), context.voidPromise());
        } finally {
            buffer.release();
        }
        if (!flushPending) {
            flushPending = true;
            context.executor().execute(() -> {
                flushPending = false;
                context.flush();
            });
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail("the connection was closed");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof java.io.IOException)) {
            LOG.error("Unexpected error on a connection to another broker", cause);
        }
        fail(String.valueOf(cause.getMessage()));
    }

    @Override
    public void close() {
        closed = true;
        if (frames != null) {
            frames.close();
            frames = null;
        }
        if (admission != null) {
            admission.close();
        }
        // A channel that could not be created for lack of file descriptors cannot be closed either.
        if (channel != null && channel.isOpen()) {
            var _ = channel.close();
        }
    }

    /** Closes the connection and notifies the listener. */
    void fail(String reason) {
        if (!closed) {
            close();
            events.closed(reason);
        }
    }
}
