package io.odradek.broker.net;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.odradek.broker.security.Failures;
import io.odradek.broker.security.LoginAudit;
import io.odradek.broker.security.LoginSettings;
import io.odradek.log.shard.Shard;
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
 * One client's connection: frames in, answers out in the same order. Confined to its loop, which
 * may become another one ({@link Residence}).
 *
 * <p>Reading stops between two requests while too many are unanswered, while the next one waits for
 * earlier ones ({@link RequestOrder}) or memory ({@link Admission}), while the client does not take its answers, or after it took more than
 * its share; TCP then makes the client wait.
 */
final class Connection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** A frame that stops growing for so long gives its memory back. */
    private static final long STALLED_FRAME_MS = 30_000;

    /** How long a client may take to authenticate. */
    private static final long INTRODUCTION_MS = 30_000;

    private final PortContext port;
    private final Peer peer;
    private final Answers answers;
    private final RequestOrder order = new RequestOrder();
    private final Admission admission;
    private final RequestDispatcher dispatcher;
    private final Residence residence;
    private final Authentication authentication;
    private final long idleNanos;
    private @Nullable ChannelHandlerContext ctx;
    private @Nullable FrameAssembler frames;
    private long lastReadNanos = System.nanoTime();
    private ClientSoftware software = ClientSoftware.UNKNOWN;
    private int pauses;
    private boolean reading;
    private boolean pumping;
    private boolean flushPending;
    private volatile boolean closed; // Asked by other threads, too.

    Connection(PortContext port, Peer peer, RequestDispatcher dispatcher, Residence residence, LoginSettings logins) {
        this.authentication = new Authentication(logins, InstantSource.system(), new LoginTransport());
        this.residence = residence;
        this.port = port;
        this.peer = peer;
        this.dispatcher = dispatcher;
        this.answers = new Answers(port, residence.isEncrypted());
        this.admission = new Admission(this, port);
        this.idleNanos = TimeUnit.MILLISECONDS.toNanos(port.settings().idleMs());
    }

    Peer peer() {
        return peer;
    }

    Authentication authentication() {
        return authentication;
    }

    ClientSoftware software() {
        return software;
    }

    void greeted(ApiVersionsRequest greeting) {
        software = new ClientSoftware(greeting.clientSoftwareName(), greeting.clientSoftwareVersion(), peer.port());
    }

    LoopShard shard() {
        return residence.shard();
    }

    /** The request that is being handled has all its work there. */
    void worksOn(Shard shard) {
        ChannelHandlerContext context = ctx;
        if (residence.worksOn(shard) && context != null && !closed) {
            residence.move(context.channel(), () -> moved(context), () -> close(context));
        }
    }

    /** On the new loop: what was left half written goes on. */
    private void moved(ChannelHandlerContext context) {
        flushNow(context);
        sendAnswers(context);
        pump(context);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ctx = context;
        frames = new FrameAssembler(context.alloc(), port.settings().frameBytesMax(), "socket.request.max.bytes");
        port.metrics().connectionOpened();
        checkIdleLater(context, idleNanos);
        if (!authentication.isDone()) {
            boundFrames(frames);
            later(() -> awaitNoLonger(context), TimeUnit.MILLISECONDS.toNanos(INTRODUCTION_MS));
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
        if (authentication.needsPrincipal()) {
            // Not earlier: the first bytes show that a TLS handshake is complete.
            afterStep(authentication.buildPrincipal(), _ -> {});
        }
        pump(context);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.cause() instanceof SSLException cause) {
            // The message of this exception quotes what the client sent, which may be a password.
            loginFailed(
                    "SSL",
                    "",
                    cause instanceof NotSslRecordException ? "it does not use TLS" : Failures.describe(cause));
        }
        context.fireUserEventTriggered(event);
    }

    private void loginFailed(String mechanism, String claimedUser, String why) {
        LoginAudit.NODE.failed(peer.listener(), mechanism, claimedUser, peer.host(), why);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        flushNow(context);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        sendAnswers(context);
        pump(context);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        close(context);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("The connection of {} broke: {}", peer, cause.getMessage());
        } else {
            LOG.error("Closing the connection of {} after an unexpected error.", peer, cause);
        }
        breakOff(context);
    }

    /** Dispatches whole frames until there are none or the client must wait. */
    private void pump(ChannelHandlerContext context) {
        if (pumping) {
            return;
        }
        pumping = true;
        try {
            while (!closed && frames != null) {
                if (!mayRead(context, frames)) {
                    context.channel().config().setAutoRead(false);
                    return;
                }
                ByteBuf frame = frames.next();
                if (frame == null) {
                    context.channel().config().setAutoRead(true);
                    return;
                }
                dispatcher.dispatch(this, frame, admission.handOver());
            }
        } catch (BadFrameException e) {
            reject(context, String.valueOf(e.getMessage()));
        } finally {
            pumping = false;
        }
    }

    private void boundFrames(FrameAssembler to) {
        if (authentication.isDone()) {
            to.change(FrameAssembler.FRAME_BYTES_MIN, port.settings().frameBytesMax(), "socket.request.max.bytes");
        } else {
            to.change(
                    authentication.awaitsMessage() ? 0 : FrameAssembler.FRAME_BYTES_MIN,
                    Math.min(
                            authentication.settings().receiveBytesMax(),
                            port.settings().frameBytesMax()),
                    "sasl.server.max.receive.size, until it has authenticated");
        }
    }

    private void awaitNoLonger(ChannelHandlerContext context) {
        if (!closed && !authentication.isDone()) {
            reject(context, "it did not authenticate within half a minute");
        }
    }

    /** Responds when an authentication step completes, and resumes reading if the step ran on another thread. */
    <T> void afterStep(CompletableFuture<T> step, Consumer<T> respond) {
        boolean waits = !step.isDone();
        var _ = step.thenAccept(result -> {
                    introduced(() -> respond.accept(result));
                    if (waits) {
                        readOn();
                    }
                })
                .exceptionally(failure -> {
                    onLoopLater(() -> reject("its authentication failed: " + Failures.describe(failure)));
                    return null;
                });
    }

    /** The client said something of who it is, and {@code answer} is to be sent for it. */
    void introduced(Runnable answer) {
        if (authentication.refusal().isEmpty()) {
            if (frames != null && !closed) {
                boundFrames(frames);
            }
            answer.run();
        } else {
            later(
                    () -> {
                        answer.run();
                        reject(authentication.refusal());
                    },
                    TimeUnit.MILLISECONDS.toNanos(authentication.settings().failureDelayMs()));
        }
    }

    /** A frame with nothing but {@code message}, behind all that was answered. */
    void send(ByteString message) {
        ChannelHandlerContext context = ctx;
        if (!closed && context != null) {
            ByteBuf frame = context.alloc().directBuffer(FrameAssembler.LENGTH_BYTES + message.size());
            var _ = context.write(frame.writeInt(message.size()).writeBytes(message.asReadOnlyByteBuffer()));
            flushLater(context);
        }
    }

    /** Whether the next request may be read, or the rest of it. */
    private boolean mayRead(ChannelHandlerContext context, FrameAssembler frames) {
        if (admission.isGiven()) {
            return true;
        }
        if (pauses > 0
                || authentication.isBusy()
                || admission.isWaiting()
                || answers.size() >= port.settings().inFlightMax()
                || !context.channel().isWritable()) {
            return false;
        }
        int length = frames.nextLength();
        int apiKey = frames.nextApiKey();
        return apiKey < 0 || (order.mayStart(apiKey) && admission.ask(apiKey, length, frames.arrived()));
    }

    void pause(int milliseconds) {
        if (!closed) {
            pauses++;
            later(
                    () -> {
                        pauses--;
                        readOn();
                    },
                    TimeUnit.MILLISECONDS.toNanos(milliseconds));
        }
    }

    /** There is memory for the next request now, or its time has come. */
    void readOn() {
        ChannelHandlerContext context = ctx;
        if (context != null) {
            // It was not the client that was silent.
            lastReadNanos = System.nanoTime();
            pump(context);
        }
    }

    /** Takes its place in the order of answers. */
    void begin(Exchange exchange) {
        answers.expect(exchange);
        order.started(exchange.key);
    }

    /** An answer is there; every answer that is next in order leaves. */
    void completed(Exchange exchange) {
        exchange.complete();
        order.completed(exchange.key);
        ChannelHandlerContext context = ctx;
        if (closed || context == null) {
            Answers.drop(exchange);
            return;
        }
        sendAnswers(context);
        if (!reading) {
            pump(context);
        }
    }

    private void sendAnswers(ChannelHandlerContext context) {
        try {
            if (answers.write(context)) {
                flushLater(context);
            }
        } catch (UnwritableAnswerException e) {
            LOG.error("{}; closing the connection of {}.", e.getMessage(), peer, e.getCause());
            breakOff(context);
        }
    }

    /** Answers of one turn of the loop leave in one system call. */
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
        answers.flushed(context);
    }

    /** Closes, saying why. */
    void reject(ChannelHandlerContext context, String why) {
        port.rejected(peer, why);
        close(context);
    }

    void reject(String why) {
        ChannelHandlerContext context = ctx;
        if (context != null) {
            reject(context, why);
        }
    }

    /** Closes, after what was written. */
    private void close(ChannelHandlerContext context) {
        if (!closed) {
            context.flush();
            breakOff(context);
        }
    }

    /** Closes without another byte: what was written last may be a part of an answer. */
    private void breakOff(ChannelHandlerContext context) {
        if (closed) {
            return;
        }
        closed = true;
        if (frames != null) {
            frames.close();
        }
        authentication.closed();
        admission.close();
        answers.close();
        residence.left();
        port.metrics().connectionClosed();
        var _ = context.close().addListener(_ -> answers.flushed(context));
    }

    boolean isClosed() {
        return closed;
    }

    void onLoop(Runnable task) {
        ChannelHandlerContext context = ctx;
        if (context == null) {
            throw new IllegalStateException("not connected yet");
        }
        // Not the context's executor: it may be the one of before when other threads ask.
        EventLoop loop = context.channel().eventLoop();
        if (loop.inEventLoop()) {
            task.run();
        } else {
            loop.execute(() -> onLoop(task));
        }
    }

    /** From any thread, and never at once. Forgotten when the port has closed. */
    void onLoopLater(Runnable task) {
        ChannelHandlerContext context = ctx;
        if (context != null) {
            try {
                context.channel().eventLoop().execute(() -> onLoop(task));
            } catch (RejectedExecutionException e) {
                LOG.debug("The port of {} is closed.", peer, e);
            }
        }
    }

    private void later(Runnable task, long delayNanos) {
        residence.shard().schedule(() -> onLoop(task), delayNanos);
    }

    private void checkIdleLater(ChannelHandlerContext context, long delayNanos) {
        long stalled = TimeUnit.MILLISECONDS.toNanos(STALLED_FRAME_MS);
        long delay = delayNanos < 0 ? stalled : Math.min(delayNanos, stalled);
        later(() -> checkIdle(context), delay);
    }

    private void checkIdle(ChannelHandlerContext context) {
        if (closed) {
            return;
        }
        long silence = System.nanoTime() - lastReadNanos;
        boolean waiting = answers.size() > 0 || !context.channel().config().isAutoRead();
        boolean stalled = silence >= TimeUnit.MILLISECONDS.toNanos(STALLED_FRAME_MS);
        boolean half = frames != null && !frames.isEmpty();
        if (half && stalled && context.channel().config().isAutoRead()) {
            reject(context, "it stopped in the middle of a request");
        } else if (admission.isOverdue(System.nanoTime())) {
            reject(context, "it took more than half a minute to send a large request");
        } else if (idleNanos >= 0 && !waiting && silence >= idleNanos) {
            LOG.debug("Closing the connection of {}, idle for connections.max.idle.ms.", peer);
            close(context);
        } else {
            checkIdleLater(context, idleNanos < 0 || waiting ? -1 : idleNanos - silence);
        }
    }

    @Override
    public String toString() {
        return peer.toString();
    }

    private final class LoginTransport implements Authentication.Transport {
        @Override
        public Executor loop() {
            return Connection.this::onLoop;
        }

        @Override
        public InetAddress address() {
            return ((InetSocketAddress) Objects.requireNonNull(ctx).channel().remoteAddress()).getAddress();
        }

        @Override
        public @Nullable SSLSession tlsSession() {
            // A closed channel has lost its handlers; it must not pass for a plaintext one.
            return residence.isEncrypted()
                    ? Objects.requireNonNull(ctx)
                            .pipeline()
                            .get(SslHandler.class)
                            .engine()
                            .getSession()
                    : null;
        }

        @Override
        public void failed(String mechanism, String claimedUser, String why) {
            loginFailed(mechanism, claimedUser, why);
        }
    }
}
