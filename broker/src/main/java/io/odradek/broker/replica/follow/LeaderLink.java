package io.odradek.broker.replica.follow;

import io.odradek.broker.net.PeerLink;
import io.odradek.broker.net.PeerTransport;
import io.odradek.broker.replica.partition.ShardTools;
import io.odradek.controller.image.BrokerImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection on which a shard fetches from one leader. Once lost it is made anew, after pauses
 * that grow while the leader does not answer. Confined to the shard.
 */
final class LeaderLink implements PeerLink.Events {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLink.class);
    private static final long BACKOFF_MIN_NANOS = 20_000_000;
    private static final long BACKOFF_MAX_NANOS = 500_000_000;
    private static final long WATCH_NANOS = 5_000_000_000L;
    private static final long STALL_NANOS = 250_000_000;
    private static final int ERRORS_LOGGED_EVERY = 50;

    private final int leader;
    private final ShardTools shard;
    private final FetchSettings settings;
    private final PeerTransport peers;
    private final User user;
    private @Nullable PeerLink link;
    private @Nullable BrokerImage endpointOf;
    private boolean connected;
    private boolean pausing;
    private boolean closed;
    private long backoffNanos = BACKOFF_MIN_NANOS;
    private int failures;
    private long lastSent;
    private long lastAnswered;
    private long lastHeard;
    private long parkedNanosMax;

    /** Who fetches. */
    interface User {
        /** There is a new connection. Requests sent on an earlier one will not be answered. */
        void connected();

        /** The leader did what the request of this number asked for. */
        void answered(long request, FetchResponse response);

        /** The pause after a failure is over: a good time to {@link #connect} again. */
        void mayConnect();
    }

    LeaderLink(int leader, ShardTools shard, FetchSettings settings, PeerTransport peers, User user) {
        this.leader = leader;
        this.shard = shard;
        this.settings = settings;
        this.peers = peers;
        this.user = user;
    }

    boolean isConnected() {
        return connected;
    }

    /** Whether there is no working connection, or a response is overdue. A reason to probe the leader, not yet a failure. */
    boolean isStalled() {
        long silentNanos = shard.now() - lastHeard;
        return failures > 0
                || (connected
                        ? inFlight() > 0 && silentNanos > parkedNanosMax + STALL_NANOS
                        : silentNanos > STALL_NANOS);
    }

    /** How many requests wait for an answer. */
    long inFlight() {
        return lastSent - lastAnswered;
    }

    /** The number of the request that is sent next, counted from 1 over all connections. */
    long nextRequest() {
        return lastSent + 1;
    }

    /** Starts to connect, unless that is under way or too early. */
    void connect() {
        if (link != null || pausing || closed) {
            return;
        }
        @Nullable BrokerImage broker = shard.brokers().image().brokers().get(leader);
        Optional<BrokerImage.Endpoint> endpoint =
                broker == null ? Optional.empty() : broker.endpoint(settings.listener());
        if (endpoint.isEmpty()) {
            failed("it has no listener " + settings.listener());
            return;
        }
        endpointOf = broker;
        lastHeard = shard.now();
        link = peers.connect(endpoint.get().host(), endpoint.get().port(), shard.loop(), this);
    }

    void send(FetchRequest request) {
        if (link == null) {
            return;
        }
        if (inFlight() == 0) {
            lastHeard = shard.now();
        }
        lastSent++;
        parkedNanosMax = TimeUnit.MILLISECONDS.toNanos(request.maxWaitMs());
        link.send(request, FetchRequest.MAX_VERSION);
    }

    /** Leaves a process that metadata say has been replaced by another. */
    void brokersChanged() {
        @Nullable BrokerImage now = shard.brokers().image().brokers().get(leader);
        if (now != null && endpointOf != null && !sameProcess(now, endpointOf)) {
            drop("broker " + leader + " has restarted");
            backoffNanos = BACKOFF_MIN_NANOS;
        }
    }

    private static boolean sameProcess(BrokerImage a, BrokerImage b) {
        return a.incarnationId().equals(b.incarnationId()) && a.endpoints().equals(b.endpoints());
    }

    void close() {
        closed = true;
        drop("this broker stops");
    }

    @Override
    public void connected() {
        connected = true;
        lastAnswered = lastSent;
        lastHeard = shard.now();
        watch(link);
        user.connected();
    }

    @SuppressWarnings("ReferenceEquality") // Asks for this very link.
    private void watch(@Nullable PeerLink watched) {
        shard.loop()
                .schedule(
                        () -> {
                            if (link != watched || closed) {
                                return;
                            }
                            if (inFlight() > 0 && shard.now() - lastHeard > settings.silenceNanos()) {
                                drop("it has not answered for too long");
                            } else {
                                watch(watched);
                            }
                        },
                        WATCH_NANOS);
    }

    @Override
    public void response(Response response) {
        if (!(response instanceof FetchResponse fetch)) {
            drop("it answered a fetch with " + response.getClass().getSimpleName());
            return;
        }
        lastAnswered++;
        lastHeard = shard.now();
        backoffNanos = BACKOFF_MIN_NANOS;
        if (fetch.errorCode() != 0) {
            ErrorCode error = ErrorCode.forCode(fetch.errorCode());
            LOG.info("Broker {} refused a fetch: {}. Starting anew.", leader, error);
            drop("it refused a fetch with " + error);
            return;
        }
        failures = 0;
        user.answered(lastAnswered, fetch);
    }

    @Override
    public void closed(String why) {
        link = null;
        connected = false;
        failed(why);
    }

    private void drop(String why) {
        if (link != null) {
            link.close();
            closed(why);
        }
    }

    private void failed(String why) {
        if (closed) {
            return;
        }
        if (failures++ % ERRORS_LOGGED_EVERY == 0) {
            LOG.info("Cannot fetch from broker {}: {}. Trying again.", leader, why);
        }
        pausing = true;
        Shard.Timer _ = shard.loop()
                .schedule(
                        () -> {
                            pausing = false;
                            user.mayConnect();
                        },
                        backoffNanos);
        backoffNanos = Math.min(2 * backoffNanos, BACKOFF_MAX_NANOS);
    }
}
