package io.odradek.controller.server;

import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.runtime.ControllerRedirects;
import io.odradek.controller.server.admin.ForwardedRequestHandler;
import io.odradek.log.shard.Shard;
import io.odradek.raft.Raft;
import io.odradek.raft.RaftConfig;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.runtime.ControlTarget;
import io.odradek.wire.runtime.InProcessControl;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The controller listener: one gRPC server for the Raft transport and the control service. */
public final class ControlServer {
    /** The largest Raft entry or forwarded request, plus its envelope. */
    private static final int MESSAGE_BYTES_MAX =
            Math.max(RaftConfig.ENTRY_BYTES_MAX, ControlTarget.REQUEST_BYTES_MAX) + (1 << 20);

    private final @Nullable Server server;
    private final HistoryGrpcService history;

    private ControlServer(@Nullable Server server, HistoryGrpcService history) {
        this.server = server;
        this.history = history;
    }

    /**
     * Binds the port and starts serving.
     *
     * @throws IOException if the port cannot be bound; the message names it and says how to fix it
     */
    public static ControlServer start(
            InetSocketAddress listen,
            int nodeId,
            String clusterId,
            EventLoopGroup loops,
            GrpcRaftTransport transport,
            ControlServiceGrpc.AsyncService control,
            ServerCredentials credentials)
            throws IOException {
        HistoryGrpcService history = new HistoryGrpcService(clusterId);
        Server server = NettyServerBuilder.forAddress(listen, credentials)
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .channelType(NioServerSocketChannel.class)
                .withOption(ChannelOption.SO_REUSEADDR, true)
                .withChildOption(ChannelOption.TCP_NODELAY, true)
                .directExecutor()
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .maxConcurrentCallsPerConnection(ControlTarget.CALLS_PER_CONNECTION_MAX)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(10, TimeUnit.SECONDS)
                .keepAliveTimeout(3, TimeUnit.SECONDS)
                .intercept(ControlCallerCheck.clusterNodesOnly())
                .addService(new RaftGrpcService(clusterId, nodeId, transport))
                .addService(history.addTo(ControlServiceGrpc.bindService(control)))
                .build();
        try {
            server.start();
        } catch (IOException e) {
            throw new IOException(
                    "Cannot listen on %s:%d for controllers and brokers (%s): change the port of the CONTROLLER listener or stop what uses it."
                            .formatted(listen.getHostString(), listen.getPort(), rootMessage(e)),
                    e);
        }
        return new ControlServer(server, history);
    }

    /** Serves the brokers of this JVM, without a port. */
    public static ControlServer inProcess(
            InProcessControl link, String clusterId, ControlServiceGrpc.AsyncService control) {
        HistoryGrpcService history = new HistoryGrpcService(clusterId);
        link.serve(history.addTo(ControlServiceGrpc.bindService(control)));
        return new ControlServer(null, history);
    }

    /**
     * Creates the control service, independent of any transport.
     *
     * @param listenerName the controller listener's name, as shown to clients
     */
    public static ControlServiceGrpc.AsyncService service(
            Shard shard, ControllerLoop loop, BrokerLivenessMonitor livenessMonitor, Raft raft, String listenerName) {
        ControllerRedirects controllers = new ControllerRedirects(loop);
        return new ControlService(
                shard,
                loop,
                livenessMonitor,
                controllers,
                new ForwardedRequestHandler(shard, loop, controllers, raft, listenerName));
    }

    private static String rootMessage(Throwable e) {
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }

    /** Sets what serves the brokers' history queries. It maps an encoded query to its response, and must not block. */
    public void serveHistory(Function<byte[], CompletableFuture<byte[]>> reader) {
        history.readWith(reader);
    }

    /** -1 for an in-process server. */
    public int port() {
        return server == null ? -1 : server.getPort();
    }

    /** Begins to close every connection, without letting calls finish. */
    public void close() {
        if (server != null) {
            server.shutdownNow();
        }
    }

    /** Waits until {@link #close} has closed the port and the connections, or the time has passed. */
    public void awaitClosed(long timeoutMs) {
        try {
            if (server != null) {
                var _ = server.awaitTermination(timeoutMs, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
