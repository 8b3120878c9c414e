package io.odradek.broker.replica.follow;

import io.odradek.broker.net.peer.PeerLink;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.replica.partition.ShardContext;
import io.odradek.common.retry.Backoff;
import io.odradek.controller.image.BrokerImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection of a {@link ReplicaFetchSession} to its leader. Reconnects with exponential backoff while the leader
 * does not respond. Confined to its event loop.
 */
final class ReplicaFetcherConnection implements PeerLink.Events {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcherConnection.class);
    private static final long BACKOFF_MIN_NANOS = 20_000_000;
    private static final long BACKOFF_MAX_NANOS = 500_000_000;
    private static final long TIMEOUT_CHECK_NANOS = 5_000_000_000L;
    private static final long STALL_NANOS = 250_000_000;
    private static final int ERRORS_LOGGED_EVERY = 50;

    private final int leader;
    private final ShardContext context;
    private final ReplicaFetchSettings settings;
    private final PeerTransport peers;
    private final FetchListener listener;
    private @Nullable PeerLink link;
    private @Nullable BrokerImage connectedBroker;
    private boolean connected;
    private boolean backingOff;
    private boolean closed;
    private final Backoff backoff = Backoff.exponential(BACKOFF_MIN_NANOS, BACKOFF_MAX_NANOS);
    private int failures;
    private long lastSent;
    private long lastReceived;
    private long lastActivityNanos;
    private long maxWaitNanos;

    /** Receives the connection's events. */
    interface FetchListener {
        /** A new connection is open. Requests sent on an earlier one will get no response. */
        void connected();

        /** A successful response to the request with this number. */
        void onResponse(long request, FetchResponse response);

        /** The backoff after a failure has elapsed, so {@link #connect} may be called again. */
        void onBackoffElapsed();
    }

    ReplicaFetcherConnection(
            int leader,
            ShardContext context,
            ReplicaFetchSettings settings,
            PeerTransport peers,
            FetchListener listener) {
        this.leader = leader;
        this.context = context;
        this.settings = settings;
        this.peers = peers;
        this.listener = listener;
    }

    boolean isConnected() {
        return connected;
    }

    /** Whether there is no working connection, or a response is overdue. A reason to probe the leader, not yet a failure. */
    boolean isStalled() {
        long silentNanos = context.now() - lastActivityNanos;
        return failures > 0
                || (connected ? inFlight() > 0 && silentNanos > maxWaitNanos + STALL_NANOS : silentNanos > STALL_NANOS);
    }

    /** The number of requests that await a response. */
    private long inFlight() {
        return lastSent - lastReceived;
    }

    /** The number of the next request, counted from 1 across all connections. */
    long nextRequest() {
        return lastSent + 1;
    }

    /** Whether this request is in flight. */
    boolean isAwaiting(long request) {
        return request > lastReceived;
    }

    /** See {@link PeerLink#retainResponse}. */
    Runnable retainResponse() {
        return Objects.requireNonNull(link).retainResponse();
    }

    /** Starts connecting, unless a connection exists or the backoff has not elapsed. */
    void connect() {
        if (link != null || backingOff || closed) {
            return;
        }
        @Nullable BrokerImage broker = context.brokers().image().brokers().get(leader);
        Optional<BrokerImage.Endpoint> endpoint =
                broker == null ? Optional.empty() : broker.endpoint(settings.listener());
        if (endpoint.isEmpty()) {
            failed("it has no listener " + settings.listener());
            return;
        }
        connectedBroker = broker;
        lastActivityNanos = context.now();
        link = peers.connectToBroker(
                leader, endpoint.get().host(), endpoint.get().port(), context.loop(), this);
    }

    void send(FetchRequest request) {
        if (link == null) {
            return;
        }
        if (inFlight() == 0) {
            lastActivityNanos = context.now();
        }
        lastSent++;
        maxWaitNanos = TimeUnit.MILLISECONDS.toNanos(request.maxWaitMs());
        link.send(request, FetchRequest.MAX_VERSION);
    }

    /** Disconnects if the metadata shows that the leader has restarted or changed its endpoints. */
    void brokersChanged() {
        @Nullable BrokerImage now = context.brokers().image().brokers().get(leader);
        if (now != null && connectedBroker != null && !sameIncarnation(now, connectedBroker)) {
            disconnect("broker " + leader + " has restarted");
            backoff.reset();
        }
    }

    private static boolean sameIncarnation(BrokerImage a, BrokerImage b) {
        return a.incarnationId().equals(b.incarnationId()) && a.endpoints().equals(b.endpoints());
    }

    void close() {
        closed = true;
        disconnect("this broker is shutting down");
    }

    @Override
    public void connected() {
        connected = true;
        lastReceived = lastSent;
        lastActivityNanos = context.now();
        scheduleTimeoutCheck(link);
        listener.connected();
    }

    @SuppressWarnings("ReferenceEquality") // Compares the links by identity.
    private void scheduleTimeoutCheck(@Nullable PeerLink watched) {
        context.loop()
                .schedule(
                        () -> {
                            if (link != watched || closed) {
                                return;
                            }
                            if (inFlight() > 0 && context.now() - lastActivityNanos > settings.responseTimeoutNanos()) {
                                disconnect("the fetch request timed out");
                            } else {
                                scheduleTimeoutCheck(watched);
                            }
                        },
                        TIMEOUT_CHECK_NANOS);
    }

    @Override
    public void response(Response response) {
        if (!(response instanceof FetchResponse fetch)) {
            disconnect("it responded to a fetch with " + response.getClass().getSimpleName());
            return;
        }
        lastReceived++;
        lastActivityNanos = context.now();
        backoff.reset();
        if (fetch.errorCode() != 0) {
            ErrorCode error = ErrorCode.forCode(fetch.errorCode());
            LOG.info(
                    "Broker {} rejected a replica fetch with {}; reconnecting with a new fetch session.",
                    leader,
                    error);
            disconnect("it rejected a fetch with " + error);
            return;
        }
        failures = 0;
        listener.onResponse(lastReceived, fetch);
    }

    @Override
    public void closed(String reason) {
        link = null;
        connected = false;
        failed(reason);
    }

    private void disconnect(String reason) {
        if (link != null) {
            link.close();
            closed(reason);
        }
    }

    private void failed(String reason) {
        if (closed) {
            return;
        }
        if (failures++ % ERRORS_LOGGED_EVERY == 0) {
            LOG.info("Cannot fetch from broker {}: {}. Retrying.", leader, reason);
        }
        backingOff = true;
        Shard.Timer _ = context.loop()
                .schedule(
                        () -> {
                            backingOff = false;
                            listener.onBackoffElapsed();
                        },
                        backoff.next());
    }
}
