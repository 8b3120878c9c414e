package io.odradek.controller.server;

import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.odradek.common.retry.Backoff;
import io.odradek.config.HostPort;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.raft.DeliverAck;
import io.odradek.wire.control.raft.RaftEnvelope;
import io.odradek.wire.control.raft.RaftServiceGrpc;
import io.odradek.wire.runtime.ControlTarget;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outgoing connection to one other controller. After a failure it reconnects with backoff and resolves the host
 * name again, so that a peer can return at another address; several addresses are tried in rotation. Messages that
 * cannot be sent at once wait in a bounded queue, and overflow is dropped, which Raft tolerates. Confined to the Raft
 * event loop.
 */
final class RaftPeerLink {
    private static final Logger LOG = LoggerFactory.getLogger(RaftPeerLink.class);
    private static final long BACKOFF_FIRST_NANOS = 20_000_000;
    private static final long BACKOFF_MAX_NANOS = 200_000_000;

    /** A rejection will recur until the configuration is corrected. */
    private static final long REJECTED_BACKOFF_NANOS = 1_000_000_000;

    /** A peer that starts at the same time is up by then. */
    private static final long FIRST_UNREACHABLE_WARNING_NANOS = 10_000_000_000L;

    private static final long UNREACHABLE_WARNING_INTERVAL_NANOS = 600_000_000_000L;
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int QUEUED_BYTES_MAX = 16 << 20;

    private final int peer;
    private final Shard shard;
    private final EventLoopGroup loops;
    private final GrpcRaftTransport transport;
    private final ArrayDeque<RaftEnvelope> queue = new ArrayDeque<>();
    private long queuedBytes;
    private final Backoff backoff = Backoff.exponential(BACKOFF_FIRST_NANOS, BACKOFF_MAX_NANOS);
    private List<HostPort> addresses;
    private int addressIndex;
    private String lastWarning = "";
    private boolean unreachable;
    private long unreachableSinceNanos;
    private long nextWarningNanos;
    private @Nullable ConnectionAttempt current;
    private boolean closed;

    /**
     * @param peer its node id, or a negative id for a bootstrap server
     * @param addresses its possible addresses, at least one
     */
    RaftPeerLink(int peer, List<HostPort> addresses, Shard shard, EventLoopGroup loops, GrpcRaftTransport transport) {
        this.peer = peer;
        this.addresses = addresses;
        this.shard = shard;
        this.loops = loops;
        this.transport = transport;
    }

    void connect() {
        if (!closed) {
            HostPort address = addresses.get(addressIndex % addresses.size());
            ConnectionAttempt attempt = new ConnectionAttempt(address, channel(address));
            current = attempt;
            attempt.start();
        }
    }

    /** Updates the peer's addresses, and closes a connection to an address that is no longer among them. */
    void updateAddresses(List<HostPort> newAddresses) {
        if (newAddresses.equals(addresses)) {
            return;
        }
        addresses = newAddresses;
        addressIndex = 0;
        @Nullable ConnectionAttempt attempt = current;
        if (attempt != null && attempt.connected && !newAddresses.contains(attempt.address)) {
            onConnectionFailed(attempt, Status.CANCELLED.withDescription("its address changed to " + newAddresses));
        }
    }

    private ManagedChannel channel(HostPort address) {
        ChannelCredentials credentials = transport.credentials();
        return ControlTarget.channel(
                        address.host(), address.port(), target -> NettyChannelBuilder.forTarget(target, credentials))
                .eventLoopGroup(loops)
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .disableRetry()
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                .withOption(ChannelOption.TCP_NODELAY, true)
                .keepAliveTime(10, TimeUnit.SECONDS)
                .keepAliveTimeout(3, TimeUnit.SECONDS)
                .build();
    }

    /** Returns false if the message was dropped. */
    boolean send(RaftEnvelope message) {
        @Nullable ConnectionAttempt attempt = current;
        if (attempt == null || !attempt.connected) {
            return false;
        }
        if (queue.isEmpty() && attempt.ready()) {
            attempt.send(message);
            return true;
        }
        int bytes = message.getSerializedSize();
        if (queuedBytes + bytes > QUEUED_BYTES_MAX) {
            return false;
        }
        queue.add(message);
        queuedBytes += bytes;
        return true;
    }

    private void drain(ConnectionAttempt attempt) {
        while (attempt == current && attempt.ready()) {
            @Nullable RaftEnvelope message = queue.poll();
            if (message == null) {
                return;
            }
            queuedBytes -= message.getSerializedSize();
            attempt.send(message);
        }
    }

    private void opened(ConnectionAttempt attempt) {
        if (attempt != current) {
            return;
        }
        if (!attempt.connected) {
            attempt.connected = true;
            backoff.reset();
            unreachable = false;
            transport.connected(peer);
        }
        drain(attempt);
    }

    private void onConnectionFailed(ConnectionAttempt attempt, Status status) {
        attempt.channel.shutdownNow();
        if (attempt != current) {
            return;
        }
        current = null;
        queue.clear();
        queuedBytes = 0;
        log(attempt, status);
        addressIndex++;
        transport.disconnected(peer, indicatesProcessDeath(attempt.connected, status));
        if (!closed) {
            long backoffNanos = backoff.next();
            shard.schedule(this::connect, isRejection(status) ? REJECTED_BACKOFF_NANOS : backoffNanos);
        }
    }

    private static boolean isRejection(Status status) {
        return status.getCode() == Status.Code.FAILED_PRECONDITION || status.getCode() == Status.Code.UNAUTHENTICATED;
    }

    private void log(ConnectionAttempt attempt, Status status) {
        String peerName = peer < 0 ? "bootstrap server" : "controller " + peer;
        String reason = ControlTarget.why(status);
        if (isRejection(status)) {
            if (!reason.equals(lastWarning) && peer >= 0) {
                lastWarning = reason;
                LOG.warn("The {} at {} rejected the connection: {}", peerName, attempt.address, reason);
            }
        } else if (status.getCause() instanceof UnknownHostException) {
            String detail = attempt.address + ": " + status.getDescription();
            if (!detail.equals(lastWarning)) {
                lastWarning = detail;
                LOG.warn("Failed to resolve the {} at {}; retrying.", peerName, detail);
            }
        } else if (attempt.connected) {
            LOG.info("Lost the connection to {} at {}: {}", peerName, attempt.address, reason);
        } else {
            LOG.debug("Failed to connect to {} at {}: {}", peerName, attempt.address, reason);
            if (peer >= 0) {
                warnIfStillUnreachable(attempt.address, reason);
            }
        }
    }

    /** Warns at intervals, regardless of the retry rate. */
    private void warnIfStillUnreachable(HostPort address, String reason) {
        long now = shard.nanoTime();
        if (!unreachable) {
            unreachable = true;
            unreachableSinceNanos = now;
            nextWarningNanos = now + FIRST_UNREACHABLE_WARNING_NANOS;
        } else if (now - nextWarningNanos >= 0) {
            nextWarningNanos = now + UNREACHABLE_WARNING_INTERVAL_NANOS;
            LOG.warn(
                    "Controller {} has been unreachable for {} s; last tried at {}: {}",
                    peer,
                    TimeUnit.NANOSECONDS.toSeconds(now - unreachableSinceNanos),
                    address,
                    reason);
        }
    }

    /** Whether the way the connection failed shows that the peer's process is dead. */
    private static boolean indicatesProcessDeath(boolean wasConnected, Status status) {
        if (status.getCode() != Status.Code.UNAVAILABLE) {
            return false;
        }
        for (Throwable t = status.getCause(); t != null; t = t.getCause()) {
            if (t instanceof NoRouteToHostException
                    || t instanceof SocketTimeoutException
                    || t instanceof ConnectTimeoutException
                    || t instanceof UnknownHostException) {
                return false;
            }
            if (t instanceof ConnectException) {
                // Connection refused; matched by type, because the message depends on the locale.
                return true;
            }
        }
        String description = String.valueOf(status.getDescription());
        return wasConnected && !description.toLowerCase(Locale.ROOT).contains("keepalive");
    }

    void close() {
        closed = true;
        @Nullable ConnectionAttempt attempt = current;
        current = null;
        if (attempt != null) {
            attempt.channel.shutdownNow();
        }
    }

    /** One connection attempt and its gRPC stream. */
    private final class ConnectionAttempt implements ClientResponseObserver<RaftEnvelope, DeliverAck> {
        private final HostPort address;
        private final ManagedChannel channel;
        private @Nullable ClientCallStreamObserver<RaftEnvelope> stream;
        private boolean connected;
        private boolean senderInfoSent;

        ConnectionAttempt(HostPort address, ManagedChannel channel) {
            this.address = address;
            this.channel = channel;
        }

        void start() {
            RaftServiceGrpc.newStub(channel).deliver(this);
        }

        boolean ready() {
            return stream != null && stream.isReady();
        }

        void send(RaftEnvelope message) {
            if (stream != null) {
                stream.onNext(senderInfoSent ? message : transport.withSenderInfo(message));
                senderInfoSent = true;
            }
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<RaftEnvelope> requests) {
            stream = requests;
            requests.setOnReadyHandler(() -> shard.execute(() -> opened(this)));
        }

        @Override
        public void onNext(DeliverAck ack) {}

        @Override
        public void onError(Throwable failure) {
            Status status = Status.fromThrowable(failure);
            shard.execute(() -> onConnectionFailed(this, status));
        }

        @Override
        public void onCompleted() {
            shard.execute(
                    () -> onConnectionFailed(this, Status.UNAVAILABLE.withDescription("the peer closed the stream")));
        }
    }
}
