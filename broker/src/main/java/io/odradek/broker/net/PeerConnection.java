package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.odradek.broker.security.KerberosMechanism;
import io.odradek.broker.security.SaslLogin;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.ResponseHeader;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Netty end of a {@link PeerLink}. Confined to its loop. */
final class PeerConnection extends ChannelInboundHandlerAdapter implements PeerLink {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

    private static final int INTRODUCTION_MS = 2000;

    /** Includes a request to the KDC. */
    private static final int KERBEROS_INTRODUCTION_MS = 15_000;

    /** After this part of the time for which the other knows who this is, it hears so again: its answers may have to wait. */
    private static final double SESSION_PART = 0.5;

    private record Sent(ApiKey key, short version, int correlationId) {}

    private final String clientId;
    private final String host;
    private final PeerMemory memory;
    private final Events events;
    private final @Nullable SaslLogin login;
    private @Nullable PeerIntroduction introduction;
    private boolean known;
    private final ArrayDeque<Sent> unanswered = new ArrayDeque<>();
    private @Nullable Channel channel;
    private @Nullable ChannelHandlerContext ctx;
    private @Nullable FrameAssembler frames;
    private @Nullable PeerAdmission admission;
    private int nextCorrelationId;
    private boolean closed;
    private boolean flushPending;

    /**
     * @param login how it authenticates, where it has to
     */
    PeerConnection(String clientId, String host, PeerMemory memory, Events events, @Nullable SaslLogin login) {
        this.host = host;
        this.login = login;
        this.clientId = clientId;
        this.memory = memory;
        this.events = events;
    }

    boolean isClosed() {
        return closed;
    }

    /** Another attempt to reach the broker, at the next of its addresses. */
    void trying(Channel attempt) {
        channel = attempt;
    }

    /** Added once there is a connection: only then is it known on which attempt. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (closed) {
            var _ = context.close();
            return;
        }
        ctx = context;
        frames = new FrameAssembler(context.alloc(), memory.answerBytesMax(), PeerMemory.ANSWER_LIMIT);
        admission = new PeerAdmission(memory.large(), context.executor(), () -> takeAll(context));
        if (login == null) {
            events.connected();
        } else {
            introduce(context, login);
            boolean kerberos = login.mechanism().equals(KerberosMechanism.NAME);
            later(context, kerberos ? KERBEROS_INTRODUCTION_MS : INTRODUCTION_MS, () -> {
                if (!known) {
                    end("it did not answer this broker's login in time");
                }
            });
        }
    }

    private void introduce(ChannelHandlerContext context, SaslLogin by) {
        if (!closed) {
            introduction = new PeerIntroduction(this, by, host, context.executor());
            introduction.begin();
        }
    }

    private static void later(ChannelHandlerContext context, long ms, Runnable task) {
        var _ = context.executor().schedule(task, ms, TimeUnit.MILLISECONDS);
    }

    /**
     * The other knows who this is.
     *
     * @param sessionMs for how long; 0: for ever
     */
    void introduced(long sessionMs) {
        introduction = null;
        ChannelHandlerContext context = ctx;
        SaslLogin by = login;
        if (sessionMs > 0 && context != null && by != null) {
            later(context, (long) (sessionMs * SESSION_PART), () -> introduce(context, by));
        }
        if (!known) {
            known = true;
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
        takeAll(context);
    }

    /** Takes every whole answer, unless the next has to wait for memory. */
    private void takeAll(ChannelHandlerContext context) {
        try {
            while (!closed && frames != null && admission != null) {
                boolean room = admission.ask(frames.nextLength());
                context.channel().config().setAutoRead(room);
                ByteBuf frame = room ? frames.next() : null;
                if (frame == null) {
                    return;
                }
                try {
                    take(frame);
                } finally {
                    frame.release();
                    admission.done();
                }
            }
        } catch (BadFrameException | MalformedMessageException | UnsupportedVersionException e) {
            end("it sent what is no response: " + e.getMessage());
        }
    }

    private void take(ByteBuf frame) {
        Sent sent = unanswered.poll();
        if (sent == null) {
            end("it sent a response to no request");
            return;
        }
        WireReader in = new WireReader(frame.nioBuffer());
        ResponseHeader header = Frames.readResponseHeader(in, sent.key, sent.version);
        if (header.correlationId() != sent.correlationId) {
            end("its responses are out of order");
            return;
        }
        Response response = Frames.readResponseBody(in, sent.key, sent.version);
        if (introduction != null && (sent.key == ApiKey.SASL_HANDSHAKE || sent.key == ApiKey.SASL_AUTHENTICATE)) {
            introduction.response(response);
        } else {
            events.response(response);
        }
    }

    @Override
    public void send(Request request, short version) {
        ChannelHandlerContext context = ctx;
        if (closed || context == null) {
            return;
        }
        int id = nextCorrelationId++;
        unanswered.add(new Sent(request.apiKey(), version, id));
        OutFrame frame = OutFrame.request(id, clientId, request, version);
        ByteBuf buffer = context.alloc().directBuffer(frame.bufferBytes(), frame.bufferBytes());
        try {
            frame.write(buffer.nioBuffer(0, frame.bufferBytes()), new Sender(context, buffer));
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

    /** Writes the chunks of a frame in order. Of all requests between brokers, only dead letters carry records. */
    private record Sender(ChannelHandlerContext context, ByteBuf buffer) implements WireWriter.Chunks {
        @Override
        public void bytes(int from, int to) {
            var _ = context.write(buffer.retainedSlice(from, to - from), context.voidPromise());
        }

        @Override
        public void records(RecordData data) {
            ByteBuf copy = context.alloc().directBuffer(data.sizeInBytes());
            data.copyTo(copy.nioBuffer(0, data.sizeInBytes()));
            var _ = context.write(copy.writerIndex(data.sizeInBytes()), context.voidPromise());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end("the connection was closed");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof java.io.IOException)) {
            LOG.error("A connection to another broker failed unexpectedly.", cause);
        }
        end(String.valueOf(cause.getMessage()));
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
        // One that could not even be made, for want of file handles, cannot be closed either.
        if (channel != null && channel.isOpen()) {
            var _ = channel.close();
        }
    }

    /** Closes, and says so. */
    void end(String why) {
        if (!closed) {
            close();
            events.closed(why);
        }
    }
}
