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
import io.odradek.broker.security.LoginSettings;
import io.odradek.broker.security.SaslMechanism;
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

/** The listeners of a broker. Thread-safe. */
public final class SocketServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SocketServer.class);

    /** Answers waiting in memory for a slow client: above the first its requests wait. */
    private static final WriteBufferWaterMark WRITE_WATER_MARKS = writeMarks();

    /** The part of the memory outside the heap that copies for slow clients may take. */
    private static final int RESPONSE_MEMORY_DIVISOR = 8;

    /** Who comes too soon is kept for so long at most, lest he comes again at once. */
    private static final long MAX_CLOSE_DELAY_NANOS = 1_000_000_000;

    /** EADDRINUSE of Linux, where alone errors come with numbers, as Netty has it. */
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
                new ResponseMemory(directBytes / RESPONSE_MEMORY_DIVISOR),
                metrics,
                new RateLimitedLogger(LOG));
        metrics.trackMemory(context.memory()::used, context.responseMemory()::used);
        this.limits = new ConnectionLimits(settings.connectionsMax(), settings.connectionsPerAddressMax());
    }

    /** Reads nothing from new connections, not even credentials, until {@code ready} completes. */
    public void holdConnectionsUntil(CompletableFuture<Void> ready) {
        gate.close();
        var _ = ready.thenRun(gate::open);
    }

    /** New limits of connections, in all and from one address; those that are open stay. */
    public void limitConnections(int max, int maxPerAddress) {
        limits.update(max, maxPerAddress);
    }

    /** Limits of one listener, which apply in addition to those of the broker. */
    public void limitListener(String listener, int connections, int perSecond) {
        limits.limitListener(listener, connections);
        rateQuota.limitListener(listener, perSecond);
    }

    /** Addresses with another limit than the rest. */
    public void limitAddresses(Map<InetAddress, Integer> max) {
        limits.setOverrides(max);
    }

    /** How many connections may come in a second, but for those to {@code interBrokerListener}, a listener. */
    public void limitRate(int perSecond, String interBrokerListener) {
        rateQuota.update(perSecond, interBrokerListener);
    }

    /**
     * How many connections may come from one address in a second.
     *
     * @param defaultRate empty: any number
     */
    public void limitRates(Map<InetAddress, Double> overrides, OptionalDouble defaultRate) {
        ipRateQuota.update(overrides, defaultRate);
    }

    /** A socket that accepts connections. */
    public static final class BoundListener {
        private final String listener;
        private final Channel channel;

        private BoundListener(String listener, Channel channel) {
            this.listener = listener;
            this.channel = channel;
        }

        public String listener() {
            return listener;
        }

        /** The port, where 0 was asked for the one the system chose. */
        public int port() {
            return ((InetSocketAddress) channel.localAddress()).getPort();
        }
    }

    /** {@link #open} where nobody has to say who he is. */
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
     * Binds a listener and begins to accept.
     *
     * @param host empty: every address
     * @param tls null: nothing is encrypted
     * @throws IOException when the address is taken or not this computer's; one sentence
     */
    public synchronized BoundListener open(
            String listener, String host, int port, HandlerRegistry handlers, LoginSettings logins, @Nullable ListenerTls tls)
            throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(shards.group())
                .channel(shards.epoll() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, context.settings().backlog())
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WRITE_WATER_MARKS)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, FrameAssembler.receiveAllocator())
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
        return new BoundListener(listener, bound.channel());
    }

    /** What the system says of it may be in any language; its number and its addresses are not. */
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

    /** The memory outside the heap that this process may use. */
    public static long directBytes() {
        return RequestMemory.directBytes();
    }

    /** Bytes of requests in memory. */
    public long requestBytes() {
        return context.memory().used();
    }

    /** Bytes of records that were copied for clients and not taken yet. */
    long responseBytes() {
        return context.responseMemory().used();
    }

    /** Stops accepting; open connections live on. */
    public synchronized void stopAccepting() {
        listening.forEach(channel -> channel.close().awaitUninterruptibly(1, TimeUnit.SECONDS));
        listening.clear();
    }

    @Override
    public void close() {
        stopAccepting();
        connections.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
    }

    /** Sets up accepted connections. */
    private final class ConnectionInitializer extends ChannelInitializer<SocketChannel> {
        private final String listener;
        private final HandlerRegistry handlers;
        private final LoginSettings logins;
        private final @Nullable ListenerTls tls;
        private final RequestDispatcher defaultDispatcher;

        ConnectionInitializer(String listener, HandlerRegistry handlers, LoginSettings logins, @Nullable ListenerTls tls) {
            this.tls = tls;
            this.logins = logins;
            this.listener = listener;
            this.handlers = handlers;
            this.defaultDispatcher = new RequestDispatcher(handlers, null);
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
            gate.enter(channel, () -> serve(channel, remote, peer), () -> {
                context.rejected(peer, "this broker has no metadata yet; it needs a majority of the controllers");
                var _ = channel.close();
            });
        }

        private void serve(SocketChannel channel, InetSocketAddress remote, ClientEndpoint peer) {
            long throttleNanos = ipRateQuota.recordConnection(remote.getAddress(), System.nanoTime());
            if (throttleNanos > 0) {
                context.rejected(peer, "connection_creation_rate of its address is exceeded");
                channel.config().setAutoRead(false);
                Runnable close = () -> {
                    var _ = channel.close();
                };
                var _ = channel.eventLoop().schedule(close, Math.min(throttleNanos, MAX_CLOSE_DELAY_NANOS), TimeUnit.NANOSECONDS);
                return;
            }
            String exceeded = limits.tryOpen(remote.getAddress(), listener);
            if (!exceeded.isEmpty()) {
                context.rejected(peer, exceeded);
                var _ = channel.close();
                return;
            }
            var _ = channel.closeFuture().addListener(_ -> limits.closed(remote.getAddress(), listener));

            RequestDispatcher dispatcher = defaultDispatcher;
            String limit = limits.tryTakeSlot();
            if (limit.isEmpty()) {
                var _ = channel.closeFuture().addListener(_ -> limits.releaseSlot());
            } else {
                OverflowConnection overflow = new OverflowConnection(context, limits, overflowSlots, channel, remote, limit);
                overflow.enter();
                dispatcher = new RequestDispatcher(handlers, overflow);
            }

            EventLoopAffinity affinity = new EventLoopAffinity(shards.of(channel.eventLoop()), tls != null);
            ClientConnection connection = new ClientConnection(context, peer, dispatcher, affinity, logins);
            if (tls != null) {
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
