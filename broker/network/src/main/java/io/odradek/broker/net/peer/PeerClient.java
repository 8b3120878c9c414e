package io.odradek.broker.net.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.odradek.broker.net.EventLoopShard;
import io.odradek.broker.net.FrameAssembler;
import io.odradek.broker.net.MemoryBudget;
import io.odradek.broker.net.RequestMemory;
import io.odradek.broker.net.Shards;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.tls.TlsConnector;
import io.odradek.log.shard.Shard;
import io.odradek.wire.frame.OutFrame.Identity;
import io.odradek.wire.runtime.Names;
import org.jspecify.annotations.Nullable;

/** Opens connections to other brokers, each on the event loop of its caller. Thread-safe. */
public final class PeerClient implements PeerTransport {
    /** Socket options of each connection. A receive buffer size of -1 uses the OS default. */
    public record SocketOptions(long connectTimeoutMs, int receiveBufferBytes) {
        static final SocketOptions DEFAULT = new SocketOptions(2000, -1);

        Bootstrap applyTo(Bootstrap bootstrap) {
            if (receiveBufferBytes > 0) {
                bootstrap.option(ChannelOption.SO_RCVBUF, receiveBufferBytes);
            }
            return bootstrap.option(
                    ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.clamp(connectTimeoutMs, 1, Integer.MAX_VALUE));
        }
    }

    private static final long OTHER_CLUSTER_CONNECT_TIMEOUT_MS = 5_000;

    private final Names resolver;
    private final Shards shards;
    private final Identity identity;
    private final PeerResponseMemory memory;
    private final @Nullable SaslLogin login;
    private final @Nullable TlsConnector tls;
    private final SocketOptions options;

    /** Creates a client without SASL or TLS. */
    public PeerClient(Shards shards, String clientId) {
        this(shards, clientId, null, null, SocketOptions.DEFAULT);
    }

    /**
     * @param login the SASL login, or null if none is required
     * @param tls the TLS settings, or null for plaintext
     */
    public PeerClient(
            Shards shards,
            String clientId,
            @Nullable SaslLogin login,
            @Nullable TlsConnector tls,
            SocketOptions options) {
        this(
                Names.SHARED,
                shards,
                new Identity(clientId),
                PeerResponseMemory.of(RequestMemory.directBytes()),
                login,
                tls,
                options);
    }

    PeerClient(
            Names resolver,
            Shards shards,
            Identity identity,
            PeerResponseMemory memory,
            @Nullable SaslLogin login,
            @Nullable TlsConnector tls,
            SocketOptions options) {
        this.options = options;
        this.tls = tls;
        this.login = login;
        this.resolver = resolver;
        this.shards = shards;
        this.identity = identity;
        this.memory = memory;
    }

    @Override
    public PeerTransport as(Identity id) {
        return new PeerClient(resolver, shards, id, memory, login, tls, options);
    }

    @Override
    public PeerTransport toOtherCluster(String clientId, @Nullable TlsConnector otherTls) {
        var distant = new SocketOptions(OTHER_CLUSTER_CONNECT_TIMEOUT_MS, -1);
        return new PeerClient(
                resolver, shards, new Identity(clientId), memory.ofOtherClusters(), null, otherTls, distant);
    }

    @Override
    public PeerLink connect(String host, int port, Shard shard, PeerLink.Events events) {
        if (!(shard instanceof EventLoopShard loop)) {
            throw new IllegalArgumentException("Not a Netty event loop: " + shard);
        }
        PeerConnection connection = new PeerConnection(identity, host, memory, events, login);
        // The control loop always runs on NIO.
        boolean epoll = shards.epoll() && !shard.equals(shards.control());
        Bootstrap bootstrap = options.applyTo(new Bootstrap())
                .group(loop.loop())
                .channel(epoll ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.RECVBUF_ALLOCATOR, FrameAssembler.receiveAllocator())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        shards.interceptor().onConnecting(channel);
                    }
                });
        new PeerConnector(resolver, bootstrap, loop, host, port, connection, tls).start();
        return connection;
    }

    /**
     * Limits the direct memory used by responses that are arriving from other brokers. Thread-safe: immutable except for
     * the budget.
     *
     * <p>The maximum response size is not configurable, because a follower must accept any batch that its leader accepted
     * under the leader's settings. So one response may use half of direct memory, as one request may on the leader, and
     * large responses queue for the budget. An arriving response depends only on the leader that sends it, and is dropped
     * if that leader stalls.
     *
     * @param maxResponseBytes the maximum size of a response
     * @param large the budget for responses above {@code RequestMemory.SMALL}
     * @param otherClusters the same for the sources of mirrors, so that replication never waits for them
     */
    record PeerResponseMemory(int maxResponseBytes, MemoryBudget large, MemoryBudget otherClusters) {
        static final String RESPONSE_LIMIT = "half of direct memory; raise it with -Xmx in KAFKA_HEAP_OPTS";

        static PeerResponseMemory of(long directBytes) {
            return new PeerResponseMemory(
                    (int) Math.min(directBytes / 2, Integer.MAX_VALUE - FrameAssembler.LENGTH_BYTES),
                    new MemoryBudget(directBytes / 4),
                    new MemoryBudget(directBytes / 8));
        }

        PeerResponseMemory ofOtherClusters() {
            return new PeerResponseMemory(maxResponseBytes / 2, otherClusters, otherClusters);
        }
    }
}
