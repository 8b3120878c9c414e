package io.odradek.broker.fetch;

import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.shard.Shard;
import io.odradek.wire.message.FetchRequest;
import org.jspecify.annotations.Nullable;

/** One in-flight fetch request, comparable to Apache's DelayedFetch. Confined to its session's event loop. */
final class PendingFetch {
    private static final short RACK_ID_VERSION = 11;
    private static final short NO_RESETS_VERSION = 4;
    private static final byte READ_COMMITTED = 1;

    private final RequestContext context;
    private final FetchRequest request;
    private final Responder responder;
    private final int follower;
    private final int bytesMax;
    private final boolean full;
    private final int sessionId;

    /** Whether its maximum wait has elapsed, so that it is completed with whatever data is available. */
    boolean expired;

    /** Whether its wait for the remote log has elapsed, which may be earlier or later than {@link #expired}. */
    boolean remoteExpired;

    private Shard.@Nullable Timer timer;
    private Shard.@Nullable Timer remoteTimer;
    private long remoteDeadlineNanos;

    PendingFetch(
            RequestContext context,
            FetchRequest request,
            Responder responder,
            int follower,
            int bytesMax,
            boolean full,
            int sessionId) {
        this.context = context;
        this.request = request;
        this.responder = responder;
        this.follower = follower;
        this.bytesMax = bytesMax;
        this.full = full;
        this.sessionId = sessionId;
        // A follower needs the session id of the first response before it can continue.
        this.expired = request.maxWaitMs() <= 0 || (follower >= 0 ? full : bytesMin() <= 0);
    }

    RequestContext context() {
        return context;
    }

    FetchRequest request() {
        return request;
    }

    Responder responder() {
        return responder;
    }

    boolean byTopicId() {
        return context.apiVersion() >= 13;
    }

    /** Null if only the leader may serve the client: a follower, or a consumer whose Fetch version has no rack id. */
    @Nullable
    String rack() {
        return follower >= 0 || context.apiVersion() < RACK_ID_VERSION ? null : request.rackId();
    }

    /** Whether it is a consumer with {@code isolation.level=read_committed}. */
    boolean readsCommitted() {
        return follower < 0 && request.isolationLevel() == READ_COMMITTED;
    }

    /** Whether the client understands only message formats 0 and 1. */
    boolean needsDownConversion() {
        return FetchDownConverter.needsDownConversion(context.apiVersion());
    }

    /**
     * Whether the client may fail on a {@link ProducerReset}. A response then ends before the first one, and the next
     * begins after it. Down-conversion drops them for earlier versions. Java consumers, which use later ones, need a
     * final reset to advance their position to the log end.
     */
    boolean hidesResets() {
        return follower < 0 && context.apiVersion() == NO_RESETS_VERSION;
    }

    /**
     * Whether the client can be served from a zstd topic, as version 10 declares (KIP-110). Old clients can too,
     * because they are sent uncompressed messages.
     */
    boolean supportsZstd() {
        return context.apiVersion() >= 10 || needsDownConversion();
    }

    int follower() {
        return follower;
    }

    long brokerEpoch() {
        return request.replicaState().replicaEpoch();
    }

    int bytesMax() {
        return bytesMax;
    }

    /**
     * What a partition may add to a response that has {@code bytes} of records already. Each event loop may have read one oversized batch.
     * That suits a follower, and an old client's sizes are known only after down-conversion.
     */
    int bytesLeft(int bytes, FetchSessionPartition partition) {
        return follower >= 0 || needsDownConversion()
                ? bytesMax - bytes
                : Math.min(bytesMax - bytes, partition.bytesMax());
    }

    int bytesMin() {
        return Math.min(request.minBytes(), bytesMax);
    }

    /** Whether the response lists every partition, not only those with changes. */
    boolean full() {
        return full;
    }

    /** The session id for the response; 0 for none. */
    int sessionId() {
        return sessionId;
    }

    void startTimer(Shard shard, long waitNanos, Runnable onExpiry) {
        if (!expired) {
            timer = shard.schedule(
                    () -> {
                        timer = null;
                        expired = true;
                        onExpiry.run();
                    },
                    waitNanos);
        }
    }

    /** Starts the wait for the remote log, or shortens it. */
    void awaitRemote(Shard shard, long waitNanos, Runnable onExpiry) {
        long deadline = shard.nanoTime() + waitNanos;
        if (remoteTimer != null) {
            if (deadline - remoteDeadlineNanos >= 0) {
                return;
            }
            remoteTimer.cancel();
        }
        remoteDeadlineNanos = deadline;
        remoteTimer = shard.schedule(
                () -> {
                    remoteTimer = null;
                    remoteExpired = true;
                    expired = true;
                    onExpiry.run();
                },
                waitNanos);
    }

    void stopTimer() {
        if (remoteTimer != null) {
            remoteTimer.cancel();
            remoteTimer = null;
        }
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
