package io.odradek.broker.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.Errors;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.limit.ConnectionLimits;
import io.odradek.broker.net.limit.ConnectionRateQuota;
import io.odradek.broker.net.limit.IpConnectionRateQuota;
import io.odradek.broker.sasl.LoginSettings;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.broker.tls.EndedInputGate;
import io.odradek.broker.tls.ListenerTls;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binds a broker's Kafka listeners, accepts connections and applies the connection limits. Thread-safe. */
public final class SocketServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SocketServer.class);

    /**
     * Limits the response bytes buffered for a slow client. Above the high water mark, its requests are no longer read
     * (backpressure).
     */
    private static final WriteBufferWaterMark WRITE_WATER_MARKS = writeMarks();

    /** What connections hold for their clients may use 1/4 of direct memory. */
    private static final int CONNECTION_MEMORY_DIVISOR = 4;

    /**
     * A throttled connection is held for up to this long before it is closed, so that the client does not reconnect at
     * once.
     */
    private static final long MAX_CLOSE_DELAY_NANOS = 1_000_000_000;

    private static final String IP_RATE_EXCEEDED = "the connection_creation_rate quota of its address is exceeded";

    /** Linux's EADDRINUSE as Netty reports it. Only the native transport provides error numbers. */
    private static final int ADDRESS_IN_USE = -98;

    private final Shards shards;
    private final SocketServerContext context;
    private final ConnectionLimits limits;
    private final ConnectionRateQuota rateQuota = new ConnectionRateQuota();
    private final IpConnectionRateQuota ipRateQuota = new IpConnectionRateQuota();
    private final OverflowSlots overflowSlots = new OverflowSlots();
    private final StartupGate gate = new StartupGate();
    private final List<Channel> listening = new ArrayList<>();
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    private static WriteBufferWaterMark writeMarks() {
        int high = Math.clamp(RequestMemory.directBytes() >> 9, 64 << 10, 2 << 20);
        return new WriteBufferWaterMark(high / 4, high);
    }

    public SocketServer(Shards shards, SocketServerSettings settings, NetworkMetrics metrics) {
        this(shards, settings, metrics, RequestMemory.directBytes());
    }

    SocketServer(Shards shards, SocketServerSettings settings, NetworkMetrics metrics, long directBytes) {
        this.shards = shards;
        this.context = new SocketServerContext(
                settings,
                new RequestMemory(settings.requestBytesMax(), directBytes),
                new ConnectionMemory(directBytes / CONNECTION_MEMORY_DIVISOR),
                metrics,
                new RateLimitedLogger(LOG));
        metrics.trackMemory(context.memory()::used, context.connectionMemory()::used);
        this.limits = new ConnectionLimits(settings.connectionsMax(), settings.connectionsPerAddressMax());
    }

    /** Reads nothing from new connections, not even credentials, until {@code ready} completes. */
    public void holdConnectionsUntil(CompletableFuture<Void> ready) {
        gate.close();
        var _ = ready.thenRun(gate::open);
    }

    /** Sets the broker-wide and per-IP connection limits. Existing connections stay open. */
    public void limitConnections(int max, int maxPerAddress) {
        limits.update(max, maxPerAddress);
    }

    /** See {@link ConnectionLimits#setOpenFiles}. */
    public void limitOpenFiles(long limit) {
        limits.setOpenFiles(limit);
    }

    /**
     * Applies the per-IP limits to a connection that another server of this node has accepted. If admitted, it counts
     * until {@link #externalConnectionClosed}.
     */
    public boolean admitExternalConnection(InetAddress address, String listener) {
        String exceeded = ipRateQuota.recordConnection(address, System.nanoTime()) > 0
                ? IP_RATE_EXCEEDED
                : limits.tryOpen(address, listener);
        if (!exceeded.isEmpty()) {
            context.rejected(address.getHostAddress() + " at " + listener, exceeded);
        }
        return exceeded.isEmpty();
    }

    public void externalConnectionClosed(InetAddress address, String listener) {
        limits.closed(address, listener);
    }

    /** Limits of one listener, which apply in addition to those of the broker. */
    public void limitListener(String listener, int connections, int perSecond) {
        limits.limitListener(listener, connections);
        rateQuota.limitListener(listener, perSecond);
    }

    /** Sets per-IP overrides of the connection limit. */
    public void limitAddresses(Map<InetAddress, Integer> max) {
        limits.setOverrides(max);
    }

    /** Sets the broker-wide connection creation rate. The listener {@code interBrokerListener} is exempt. */
    public void limitRate(int perSecond, String interBrokerListener) {
        rateQuota.update(perSecond, interBrokerListener);
    }

    /**
     * Sets the per-IP connection creation rates, in connections per second.
     *
     * @param defaultRate the default rate; empty for unlimited
     */
    public void limitRates(Map<InetAddress, Double> overrides, OptionalDouble defaultRate) {
        ipRateQuota.update(overrides, defaultRate);
    }

    /** A listening socket. */
    public static final class BoundListener {
        private final Channel channel;

        private BoundListener(Channel channel) {
            this.channel = channel;
        }

        /** Returns the actual port, which the OS chose if port 0 was requested. */
        public int port() {
            return ((InetSocketAddress) channel.localAddress()).getPort();
        }
    }

    /** {@link #open} without SASL or TLS. */
    public BoundListener open(String listener, String host, int port, HandlerRegistry handlers) throws IOException {
        return open(listener, host, port, handlers, List.of(), null);
    }

    /** {@link #open} with the default login settings. */
    public BoundListener open(
            String listener,
            String host,
            int port,
            HandlerRegistry handlers,
            List<SaslMechanism> mechanisms,
            @Nullable ListenerTls tls)
            throws IOException {
        return open(listener, host, port, handlers, LoginSettings.of(mechanisms), tls);
    }

    /**
     * Binds a listener and starts accepting connections.
     *
     * @param host empty to bind all interfaces
     * @param tls null for plaintext
     * @throws IOException if the address is in use or not local; the message is meant for the operator
     */
    public synchronized BoundListener open(
            String listener,
            String host,
            int port,
            HandlerRegistry handlers,
            LoginSettings logins,
            @Nullable ListenerTls tls)
            throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(shards.group())
                .channel(shards.epoll() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, context.settings().backlog())
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WRITE_WATER_MARKS)
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR, FrameAssembler.receiveAllocator(context.connectionMemory()))
                .handler(new AcceptThrottler(rateQuota, listener))
                .childHandler(new ConnectionInitializer(listener, handlers, logins, tls));
        if (context.settings().sendBufferBytes() > 0) {
            bootstrap.childOption(ChannelOption.SO_SNDBUF, context.settings().sendBufferBytes());
        }
        if (context.settings().receiveBufferBytes() > 0) {
            bootstrap.option(ChannelOption.SO_RCVBUF, context.settings().receiveBufferBytes());
        }
        InetSocketAddress address = host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "The listener %s cannot open %s:%d: %s. Stop whatever uses the port, or change listeners."
                            .formatted(
                                    listener,
                                    host.isEmpty() ? "*" : host,
                                    port,
                                    describeBindFailure(bound.cause(), address.getAddress())),
                    bound.cause());
        }
        listening.add(bound.channel());
        BoundListener opened = new BoundListener(bound.channel());
        shards.interceptor().onListening(listener, opened.port());
        return opened;
    }

    /** The OS error message may be localized, so the error number and the local addresses are checked instead. */
    private static String describeBindFailure(Throwable cause, InetAddress address) {
        boolean inUse = switch (cause) {
            case Errors.NativeIoException numbered -> numbered.expectedErr() == ADDRESS_IN_USE;
            case BindException _ -> address.isAnyLocalAddress() || isLocalAddress(address);
            default -> false;
        };
        return inUse ? "the port is in use" : String.valueOf(cause.getMessage());
    }

    private static boolean isLocalAddress(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Returns the direct memory limit of this process. */
    public static long directBytes() {
        return RequestMemory.directBytes();
    }

    /** Returns the bytes of requests held in memory. */
    public long requestBytes() {
        return context.memory().used();
    }

    /** Returns the bytes charged to {@link ConnectionMemory}. */
    long connectionBytes() {
        return context.connectionMemory().used();
    }

    /** Stops accepting connections; existing ones stay open. */
    public synchronized void stopAccepting() {
        listening.forEach(channel -> channel.close().awaitUninterruptibly(1, TimeUnit.SECONDS));
        listening.clear();
    }

    /** Starts closing all open connections; new ones are still accepted. Does not block. */
    public void closeConnections() {
        for (Channel connection : connections) {
            var _ = connection.close();
        }
    }

    @Override
    public void close() {
        stopAccepting();
        connections.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
    }

    /** Applies the limits to each accepted connection and builds its pipeline. */
    private final class ConnectionInitializer extends ChannelInitializer<SocketChannel> {
        private final String listener;
        private final HandlerRegistry handlers;
        private final LoginSettings logins;
        private final @Nullable ListenerTls tls;

        ConnectionInitializer(
                String listener, HandlerRegistry handlers, LoginSettings logins, @Nullable ListenerTls tls) {
            this.tls = tls;
            this.logins = logins;
            this.listener = listener;
            this.handlers = handlers;
        }

        @Override
        protected void initChannel(SocketChannel channel) {
            InetSocketAddress remote = channel.remoteAddress();
            if (remote == null) {
                var _ = channel.close();
                return;
            }
            ClientEndpoint peer = new ClientEndpoint(remote.getAddress().getHostAddress(), remote.getPort(), listener);
            connections.add(channel);
            HandlerRegistry apis = shards.interceptor().onAccepted(listener, channel, handlers);
            gate.enter(channel, () -> serve(channel, remote, peer, apis), () -> {
                context.rejected(
                        peer,
                        "this broker has no metadata yet; it needs a majority of the controllers, and an unfenced broker");
                var _ = channel.close();
            });
        }

        private void serve(SocketChannel channel, InetSocketAddress remote, ClientEndpoint peer, HandlerRegistry apis) {
            long throttleNanos = ipRateQuota.recordConnection(remote.getAddress(), System.nanoTime());
            if (throttleNanos > 0) {
                context.rejected(peer, IP_RATE_EXCEEDED);
                channel.config().setAutoRead(false);
                Runnable close = () -> {
                    var _ = channel.close();
                };
                var _ = channel.eventLoop()
                        .schedule(close, Math.min(throttleNanos, MAX_CLOSE_DELAY_NANOS), TimeUnit.NANOSECONDS);
                return;
            }
            String exceeded = limits.tryOpen(remote.getAddress(), listener);
            if (!exceeded.isEmpty()) {
                context.rejected(peer, exceeded);
                var _ = channel.close();
                return;
            }
            var _ = channel.closeFuture().addListener(_ -> limits.closed(remote.getAddress(), listener));

            RequestDispatcher dispatcher = new RequestDispatcher(apis, null);
            String limit = limits.tryTakeSlot();
            if (limit.isEmpty()) {
                var _ = channel.closeFuture().addListener(_ -> limits.releaseSlot());
            } else {
                OverflowConnection overflow =
                        new OverflowConnection(context, limits, overflowSlots, channel, remote, limit);
                overflow.enter();
                dispatcher = new RequestDispatcher(apis, overflow);
            }

            EventLoopAffinity affinity = new EventLoopAffinity(shards.of(channel.eventLoop()), tls != null);
            ClientConnection connection = new ClientConnection(context, peer, dispatcher, affinity, logins);
            if (tls != null) {
                channel.pipeline().addLast(EndedInputGate.INSTANCE);
                if (tls.needsSignatureScan()) {
                    channel.pipeline().addLast(new ClientSignatureFilter());
                }
                channel.pipeline()
                        .addLast(
                                tls.accept(channel.alloc()),
                                new TlsHandshakeListener(context, peer, tls, connection.authenticator()));
            }
            channel.pipeline().addLast(connection);
        }
    }
}
