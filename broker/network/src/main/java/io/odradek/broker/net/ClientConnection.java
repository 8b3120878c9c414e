package io.odradek.broker.net;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.odradek.broker.net.ResponseQueue.ResponseWriteException;
import io.odradek.broker.net.handler.ClientSoftware;
import io.odradek.broker.net.handler.ServerAuthenticator;
import io.odradek.broker.sasl.AuthFailureMessages;
import io.odradek.broker.sasl.LoginAuditLog;
import io.odradek.broker.sasl.LoginSettings;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.message.ApiVersionsRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection: reads request frames and writes the responses in the same order. Confined to its event loop,
 * which can change ({@link EventLoopAffinity}).
 *
 * <p>Applies backpressure: it stops reading between requests while too many are in flight, while the next one waits for
 * earlier ones ({@link RequestOrder}) or for memory ({@link RequestAdmission}), while the client is not reading its
 * responses, or while the client is throttled by a quota. TCP flow control then blocks the client.
 */
final class ClientConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    /** If a partial frame makes no progress for this long, the connection is closed and its memory released. */
    private static final long STALLED_FRAME_MS = 30_000;

    /** How long a client may take to authenticate. */
    private static final long AUTHENTICATION_TIMEOUT_MS = 30_000;

    /** How long responses are still awaited after a client has ended its half of the connection. It may only have half closed it. */
    private static final long LINGER_MS = 2_000;

    private static final String EVICTED =
            "clients that read or send slowly have used up a quarter of direct memory, and this one has held the most for the longest; raise -Xmx or -XX:MaxDirectMemorySize";

    private final SocketServerContext port;
    private final ClientEndpoint peer;
    private final ConnectionMemory.Account memory;
    private final ResponseQueue responses;
    private final RequestOrder order = new RequestOrder();
    private final RepeatCounter lookups = new RepeatCounter();
    private final RequestAdmission admission;
    private final RequestDispatcher dispatcher;
    private final EventLoopAffinity affinity;
    private final ServerAuthenticator authenticator;
    private final long idleNanos;
    private @Nullable ChannelHandlerContext ctx;
    private @Nullable FrameAssembler frames;
    private long lastReadNanos = System.nanoTime();
    private ClientSoftware software = ClientSoftware.UNKNOWN;
    private int muteCount;
    private boolean reading;
    private boolean dispatching;
    private boolean flushPending;
    private boolean silenceCheckPending;
    private volatile boolean inputEnded; // Also read by other threads.
    private boolean lingering;
    private volatile boolean closed; // Also read by other threads.

    ClientConnection(
            SocketServerContext port,
            ClientEndpoint peer,
            RequestDispatcher dispatcher,
            EventLoopAffinity affinity,
            LoginSettings logins) {
        this.authenticator = new ServerAuthenticator(logins, InstantSource.system(), new LoginTransport());
        this.affinity = affinity;
        this.port = port;
        this.peer = peer;
        this.dispatcher = dispatcher;
        this.memory = port.connectionMemory().open(() -> onLoopLater(this::evict));
        this.responses = new ResponseQueue(port, affinity.isEncrypted(), memory, this);
        this.admission = new RequestAdmission(this, port);
        this.idleNanos = TimeUnit.MILLISECONDS.toNanos(port.settings().idleMs());
    }

    ClientEndpoint peer() {
        return peer;
    }

    ServerAuthenticator authenticator() {
        return authenticator;
    }

    ClientSoftware software() {
        return software;
    }

    void onApiVersions(ApiVersionsRequest request) {
        software = new ClientSoftware(request.clientSoftwareName(), request.clientSoftwareVersion(), peer.port());
    }

    RepeatCounter coordinatorLookups() {
        return lookups;
    }

    EventLoopShard shard() {
        return affinity.shard();
    }

    /**
     * Records that all the work of the current request runs on that event loop, and migrates the connection if this is
     * consistently so.
     */
    void worksOn(Shard shard, boolean fromFollower) {
        ChannelHandlerContext context = ctx;
        if (affinity.worksOn(shard, fromFollower) && context != null && !closed) {
            affinity.migrate(context.channel(), () -> onMigrated(context), () -> close(context));
        }
    }

    /** Runs on the new event loop and resumes any partially completed writes. */
    private void onMigrated(ChannelHandlerContext context) {
        flushNow(context);
        resumeWriting(context);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ctx = context;
        // Requests that have arrived take effect even if their client has left, as one with acks=0 may.
        context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        frames = new FrameAssembler(context.alloc(), port.settings().frameBytesMax(), "socket.request.max.bytes");
        port.metrics().connectionOpened();
        checkIdleLater(context, idleNanos);
        if (!authenticator.isAuthenticated()) {
            updateFrameLimits(frames);
            schedule(() -> onAuthenticationTimeout(context), TimeUnit.MILLISECONDS.toNanos(AUTHENTICATION_TIMEOUT_MS));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (closed || frames == null) {
            bytes.release();
            return;
        }
        lastReadNanos = System.nanoTime();
        port.metrics().received(bytes.readableBytes());
        reading = true;
        frames.add(bytes);
        if (authenticator.needsPrincipal()) {
            // Not earlier: the first application bytes prove that the TLS handshake is complete.
            afterStep(authenticator.buildPrincipal(), _ -> {});
        }
        dispatchFrames(context);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.cause() instanceof SSLException cause) {
            // The message of this exception quotes what the client sent, which may be a password.
            loginFailed(
                    "SSL",
                    "",
                    cause instanceof NotSslRecordException
                            ? "the client does not use TLS"
                            : AuthFailureMessages.describe(cause));
        } else if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            dispatchFrames(context);
        }
        context.fireUserEventTriggered(event);
    }

    private void loginFailed(String mechanism, String claimedUser, String reason) {
        LoginAuditLog.NODE.failed(peer.listener(), mechanism, claimedUser, peer.host(), reason);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        flushNow(context);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        resumeWriting(context);
    }

    void resumeWriting(ChannelHandlerContext context) {
        sendResponses(context);
        dispatchFrames(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        close(context);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("I/O error on the connection from {}: {}", peer, cause.getMessage());
        } else {
            LOG.error("Closing the connection from {} after an unexpected error", peer, cause);
        }
        abort(context);
    }

    /** Dispatches complete frames until there are none left or reading must pause. */
    private void dispatchFrames(ChannelHandlerContext context) {
        if (dispatching) {
            return;
        }
        dispatching = true;
        try {
            while (!closed && frames != null) {
                if (!mayRead(context, frames)) {
                    context.channel().config().setAutoRead(false);
                    break;
                }
                ByteBuf frame = frames.next();
                if (frame == null) {
                    context.channel().config().setAutoRead(!inputEnded);
                    break;
                }
                dispatcher.dispatch(this, frame, admission.transfer());
            }
        } catch (BadFrameException e) {
            reject(context, String.valueOf(e.getMessage()));
        } finally {
            dispatching = false;
        }
        if (frames != null && !closed) {
            memory.setInput(admission.isReserved() ? 0 : frames.heldBytes());
            if (admission.isReserved() && !silenceCheckPending) {
                silenceCheckPending = true;
                schedule(() -> checkSilence(context), RequestAdmission.SILENCE_NANOS);
            }
            if (inputEnded && !lingering && !frames.hasFrame()) {
                lingering = true;
                schedule(() -> close(context), TimeUnit.MILLISECONDS.toNanos(LINGER_MS));
            }
            if (lingering) {
                flushLater(context);
            }
        }
    }

    private void checkSilence(ChannelHandlerContext context) {
        silenceCheckPending = false;
        if (frames != null && System.nanoTime() - lastReadNanos >= RequestAdmission.SILENCE_NANOS) {
            admission.onSilence(frames.arrived());
        }
        dispatchFrames(context);
    }

    private void updateFrameLimits(FrameAssembler assembler) {
        if (authenticator.isAuthenticated()) {
            assembler.setLimits(
                    FrameAssembler.MIN_FRAME_BYTES, port.settings().frameBytesMax(), "socket.request.max.bytes");
        } else {
            assembler.setLimits(
                    authenticator.awaitsRawToken() ? 0 : FrameAssembler.MIN_FRAME_BYTES,
                    Math.min(
                            authenticator.settings().receiveBytesMax(),
                            port.settings().frameBytesMax()),
                    "sasl.server.max.receive.size, which applies before authentication");
        }
    }

    private void onAuthenticationTimeout(ChannelHandlerContext context) {
        if (!closed && !authenticator.isAuthenticated()) {
            reject(context, "the client did not authenticate within 30 s");
        }
    }

    /** Responds when an authentication step completes, and resumes reading if the step ran on another thread. */
    <T> void afterStep(CompletableFuture<T> step, Consumer<T> respond) {
        boolean waits = !step.isDone();
        var _ = step.thenAccept(result -> {
                    finishAuthenticationStep(() -> respond.accept(result));
                    if (waits) {
                        resumeReading();
                    }
                })
                .exceptionally(failure -> {
                    onLoopLater(() -> reject("authentication failed: " + AuthFailureMessages.describe(failure)));
                    return null;
                });
    }

    /**
     * Completes an authentication step by running {@code respond}. After a failure, it is delayed and the connection is
     * then closed.
     */
    void finishAuthenticationStep(Runnable respond) {
        if (authenticator.closeReason().isEmpty()) {
            if (frames != null && !closed) {
                updateFrameLimits(frames);
            }
            respond.run();
        } else {
            schedule(
                    () -> {
                        respond.run();
                        reject(authenticator.closeReason());
                    },
                    TimeUnit.MILLISECONDS.toNanos(authenticator.settings().failureDelayMs()));
        }
    }

    /** Sends {@code message} as a raw frame, after all responses written so far. */
    void send(ByteString message) {
        ChannelHandlerContext context = ctx;
        if (!closed && context != null) {
            ByteBuf frame = context.alloc().directBuffer(FrameAssembler.LENGTH_BYTES + message.size());
            var _ = context.write(frame.writeInt(message.size()).writeBytes(message.asReadOnlyByteBuffer()));
            flushLater(context);
        }
    }

    /** Whether the next request, or the rest of it, may be read. */
    private boolean mayRead(ChannelHandlerContext context, FrameAssembler frames) {
        if (admission.isReserved()) {
            return true;
        }
        if (muteCount > 0
                || authenticator.isBusy()
                || admission.isWaiting()
                || responses.isFull()
                || !context.channel().isWritable()) {
            return false;
        }
        int length = frames.nextLength();
        int apiKey = frames.nextApiKey();
        // A follower reports its progress in fetches, whose responses take little memory while they wait.
        if (responses.isBlocked() && apiKey >= 0 && apiKey != ApiKey.FETCH.id()) {
            return false;
        }
        return apiKey < 0 || (order.mayStart(apiKey) && admission.tryAdmit(apiKey, length, frames.arrived()));
    }

    void mute(int milliseconds) {
        if (!closed) {
            muteCount++;
            schedule(
                    () -> {
                        muteCount--;
                        resumeReading();
                    },
                    TimeUnit.MILLISECONDS.toNanos(milliseconds));
        }
    }

    void disconnectAfter(int milliseconds) {
        ChannelHandlerContext context = ctx;
        if (!closed && context != null) {
            muteCount++;
            schedule(() -> close(context), TimeUnit.MILLISECONDS.toNanos(milliseconds));
        }
    }

    /** Resumes reading once memory is available or a pause has ended. */
    void resumeReading() {
        ChannelHandlerContext context = ctx;
        if (context != null) {
            // The pause was the broker's, so it does not count as client idle time.
            lastReadNanos = System.nanoTime();
            dispatchFrames(context);
        }
    }

    /** Adds a request to the response queue. */
    void begin(InFlightRequest inFlightRequest) {
        responses.add(inFlightRequest);
        order.started(inFlightRequest.key);
    }

    /** Marks a request as complete and sends all responses that are next in order. */
    void completed(InFlightRequest inFlightRequest) {
        inFlightRequest.complete();
        order.completed(inFlightRequest.key);
        ChannelHandlerContext context = ctx;
        if (closed || context == null) {
            ResponseQueue.drop(inFlightRequest);
            return;
        }
        responses.completed(inFlightRequest);
        sendResponses(context);
        if (!reading) {
            dispatchFrames(context);
        }
    }

    private void sendResponses(ChannelHandlerContext context) {
        try {
            if (responses.write(context)) {
                flushLater(context);
            }
        } catch (ResponseWriteException e) {
            LOG.error("{}; closing the connection from {}", e.getMessage(), peer, e.getCause());
            abort(context);
        }
    }

    /** Defers the flush so that all responses of one event-loop iteration share one system call. */
    private void flushLater(ChannelHandlerContext context) {
        if (reading || flushPending) {
            return;
        }
        flushPending = true;
        context.executor().execute(() -> onLoop(() -> flushNow(context)));
    }

    private void flushNow(ChannelHandlerContext context) {
        flushPending = false;
        context.flush();
        responses.flushed(context);
        if (lingering && responses.isDrained(context)) {
            close(context);
        }
    }

    /** Logs the reason and closes the connection. */
    void reject(ChannelHandlerContext context, String reason) {
        port.rejected(peer, reason);
        close(context);
    }

    void reject(String reason) {
        ChannelHandlerContext context = ctx;
        if (context != null) {
            reject(context, reason);
        }
    }

    private void evict() {
        if (!closed && ctx != null) {
            reject(ctx, EVICTED);
            // Below TLS, which would keep the buffers for seconds while it waits to send its own close.
            var _ = ctx.pipeline().firstContext().close();
        }
    }

    /** Flushes what has been written, then closes the connection. */
    private void close(ChannelHandlerContext context) {
        if (!closed) {
            context.flush();
            abort(context);
        }
    }

    /** Closes without flushing, because the last write may be a partial response. */
    private void abort(ChannelHandlerContext context) {
        if (closed) {
            return;
        }
        closed = true;
        if (frames != null) {
            frames.close();
        }
        authenticator.closed();
        admission.close();
        responses.close();
        memory.close();
        affinity.onClosed();
        port.metrics().connectionClosed();
        var _ = context.close();
    }

    /** Whether the client has probably gone. May be called from any thread. */
    boolean isAbandoned() {
        return closed || inputEnded;
    }

    void onLoop(Runnable task) {
        ChannelHandlerContext context = ctx;
        if (context == null) {
            throw new IllegalStateException("The connection has no channel yet");
        }
        // Not the context's executor: after a migration, other threads may still see the old one.
        EventLoop loop = context.channel().eventLoop();
        if (loop.inEventLoop()) {
            task.run();
        } else {
            DeferredWakeups.execute(loop, () -> onLoop(task));
        }
    }

    /**
     * Runs a task on the event loop, never inline. May be called from any thread. The task is dropped if the server has
     * shut down.
     */
    void onLoopLater(Runnable task) {
        ChannelHandlerContext context = ctx;
        if (context != null) {
            try {
                context.channel().eventLoop().execute(() -> onLoop(task));
            } catch (RejectedExecutionException e) {
                LOG.debug("Dropped a task for the connection from {}: its event loop has shut down", peer, e);
            }
        }
    }

    private void schedule(Runnable task, long delayNanos) {
        affinity.shard().schedule(() -> onLoop(task), delayNanos);
    }

    private void checkIdleLater(ChannelHandlerContext context, long delayNanos) {
        long stalled = TimeUnit.MILLISECONDS.toNanos(STALLED_FRAME_MS);
        long delay = delayNanos < 0 ? stalled : Math.min(delayNanos, stalled);
        schedule(() -> checkIdle(context), delay);
    }

    private void checkIdle(ChannelHandlerContext context) {
        if (closed) {
            return;
        }
        long now = System.nanoTime();
        long unreadFor = responses.nanosSinceProgress(context, now);
        long idleFor = Math.min(now - lastReadNanos, unreadFor);
        boolean waiting = responses.size() > 0 || !context.channel().config().isAutoRead();
        boolean stalled = now - lastReadNanos >= TimeUnit.MILLISECONDS.toNanos(STALLED_FRAME_MS);
        boolean partialFrame = frames != null && !frames.isEmpty();
        if (partialFrame && stalled && context.channel().config().isAutoRead()) {
            reject(context, "the client stalled in the middle of a request");
        } else if (admission.isOverdue(now)) {
            reject(context, "the client took more than 30 s to send a large request");
        } else if (idleNanos >= 0 && responses.awaitsSocket() && unreadFor >= idleNanos) {
            reject(context, "the client has not read its responses within connections.max.idle.ms");
        } else if (idleNanos >= 0 && !waiting && idleFor >= idleNanos) {
            LOG.debug("Closing the connection from {}: idle for connections.max.idle.ms", peer);
            close(context);
        } else {
            checkIdleLater(context, idleNanos <= 0 ? -1 : waiting ? idleNanos : idleNanos - idleFor);
        }
    }

    @Override
    public String toString() {
        return peer.toString();
    }

    private final class LoginTransport implements ServerAuthenticator.Transport {
        @Override
        public Executor loop() {
            return ClientConnection.this::onLoop;
        }

        @Override
        public InetAddress address() {
            return ((InetSocketAddress) Objects.requireNonNull(ctx).channel().remoteAddress()).getAddress();
        }

        @Override
        public @Nullable SSLSession tlsSession() {
            // A closed channel has lost its handlers; it must not be mistaken for a plaintext one.
            return affinity.isEncrypted()
                    ? Objects.requireNonNull(ctx)
                            .pipeline()
                            .get(SslHandler.class)
                            .engine()
                            .getSession()
                    : null;
        }

        @Override
        public void failed(String mechanism, String claimedUser, String reason) {
            loginFailed(mechanism, claimedUser, reason);
        }
    }
}
