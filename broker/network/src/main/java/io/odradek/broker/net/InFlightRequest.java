package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.odradek.broker.net.handler.Responder;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Response;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request from its dispatch until its response is written. Confined to its connection's event loop, except for
 * {@link #recordsTaken} and for {@link #reply}, {@link #noReply} and {@link #close}, of which the first call wins.
 */
final class InFlightRequest implements Responder {
    private static final Logger LOG = LoggerFactory.getLogger(InFlightRequest.class);

    private static final AtomicReferenceFieldUpdater<InFlightRequest, @Nullable ByteBuf> FRAME =
            AtomicReferenceFieldUpdater.newUpdater(InFlightRequest.class, ByteBuf.class, "frame");

    final ApiKey key;
    final short version;
    final int correlationId;
    final long startNanos;
    private final ClientConnection connection;
    private final @Nullable MemoryBudget charged;

    /** Null once the frame has been released. */
    @SuppressWarnings("UnusedVariable") // Accessed through FRAME.
    private volatile @Nullable ByteBuf frame;

    private final AtomicBoolean responded = new AtomicBoolean();
    private @Nullable Response response;
    private boolean complete;
    private boolean fromFollower;
    private boolean overtakable;
    private int repeats;
    private long handledNanos;
    private long completedNanos;

    /**
     * @param frame the buffer that the request still refers to, or null if none
     * @param charged the budget charged for the frame's bytes, or null if none
     */
    InFlightRequest(
            ClientConnection connection,
            @Nullable ByteBuf frame,
            @Nullable MemoryBudget charged,
            ApiKey key,
            short version,
            int correlationId,
            long startNanos) {
        this.connection = connection;
        this.frame = frame;
        this.charged = charged;
        this.key = key;
        this.version = version;
        this.correlationId = correlationId;
        this.startNanos = startNanos;
    }

    @Override
    public void worksOn(Shard shard) {
        connection.worksOn(shard, fromFollower);
    }

    @Override
    public boolean isAwaited() {
        return !connection.isAbandoned();
    }

    @Override
    public void recordsTaken() {
        ByteBuf released = FRAME.getAndSet(this, null);
        if (released != null) {
            free(released, charged);
        }
    }

    /** Releases a frame and its memory reservation. May be called from any thread. */
    static void free(ByteBuf frame, @Nullable MemoryBudget charged) {
        int bytes = frame.readableBytes();
        frame.release();
        if (charged != null) {
            charged.release(bytes);
        }
    }

    @Override
    public void pause(int milliseconds) {
        if (milliseconds > 0) {
            connection.onLoop(() -> connection.mute(milliseconds));
        }
    }

    @Override
    public void disconnectAfter(int milliseconds) {
        connection.onLoop(() -> connection.disconnectAfter(milliseconds));
    }

    void markRepeated(int times) {
        repeats = times;
    }

    @Override
    public int repeats() {
        return repeats;
    }

    @Override
    public void reply(Response response) {
        respond(response);
    }

    @Override
    public void noReply() {
        respond(null);
    }

    @Override
    public void close(String reason) {
        // First, or the next request would be served.
        connection.onLoop(() -> connection.reject(reason));
        respond(null);
    }

    private void respond(@Nullable Response response) {
        if (!responded.compareAndSet(false, true)) {
            LOG.error("Dropped a second response to a {} request from {}; this is a bug", key, connection);
            return;
        }
        this.response = response;
        connection.onLoop(() -> connection.completed(this));
    }

    boolean hasResponded() {
        return responded.get();
    }

    /** Marks this as a Fetch request from a follower. */
    void markFromFollower() {
        fromFollower = true;
    }

    /** Lets the responses to later requests precede this one's. */
    void markOvertakable() {
        overtakable = true;
    }

    boolean isOvertakable() {
        return overtakable;
    }

    boolean isWaitingConsumerFetch() {
        return key == ApiKey.FETCH && !fromFollower && !complete;
    }

    /** Records when the handler returned. */
    void handled(long nowNanos) {
        handledNanos = nowNanos;
    }

    /** Called on the event loop when the response is ready. Releases the request's buffer. */
    void complete() {
        complete = true;
        completedNanos = System.nanoTime();
        recordsTaken();
    }

    boolean isComplete() {
        return complete;
    }

    /** Records the request's latency by stage, once its response has been written. */
    void recordMetrics(NetworkMetrics metrics) {
        if (response != null) {
            metrics.times(key).recordErrors(response);
        }
        RequestStats times = key == ApiKey.FETCH ? metrics.fetchTimes(fromFollower) : metrics.times(key);
        long handled = handledNanos == 0 ? completedNanos : handledNanos;
        times.add(
                version,
                handled - startNanos,
                Math.max(0, completedNanos - handled),
                System.nanoTime() - completedNanos);
    }

    /** Returns null if no response is to be sent. */
    @Nullable
    Response response() {
        return response;
    }
}
