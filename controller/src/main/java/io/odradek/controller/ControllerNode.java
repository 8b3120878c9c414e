package io.odradek.controller;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.odradek.common.history.HistorySink;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.QuorumActivity;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.controller.runtime.ControllerThreads;
import io.odradek.controller.runtime.MetadataReserve;
import io.odradek.controller.server.ControlAccess;
import io.odradek.controller.server.ControlServer;
import io.odradek.controller.server.GrpcRaftTransport;
import io.odradek.controller.server.LocalController;
import io.odradek.controller.server.RaftTraffic;
import io.odradek.controller.server.TcpLivenessProbe;
import io.odradek.controller.server.VoterSetReconciler;
import io.odradek.log.io.Disk;
import io.odradek.log.io.RetryingDisk;
import io.odradek.log.shard.Shard;
import io.odradek.log.shard.Turn;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus;
import io.odradek.raft.RaftTransport;
import io.odradek.raft.runtime.ShardThread;
import io.odradek.wire.runtime.InProcessControl;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running KRaft controller: a member of the metadata quorum plus the gRPC control service for brokers. Thread-safe:
 * all work is delegated to its event loop.
 */
public final class ControllerNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerNode.class);
    private static final long STOP_TIMEOUT_MS = 5_000;

    private final ShardThread shard;
    private final ExecutorService disk;
    private final ExecutorService network;
    private final ControllerCore core;
    private final @Nullable PeerNetwork peers;
    private final ControlServer server;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** A snapshot of the controller's Raft state and metadata offset. */
    public record Status(RaftStatus raft, boolean active, long metadataOffset) {
        /** The quorum leader's node id, or -1 if there is none. */
        public int leaderId() {
            return raft.leaderId();
        }

        /** The quorum's leader epoch (Raft term). */
        public int epoch() {
            return raft.term();
        }

        /** The last committed offset of the metadata log. */
        public long committedOffset() {
            return raft.commitIndex();
        }

        /** The last offset in this controller's log. */
        public long lastOffset() {
            return raft.lastIndex();
        }

        /** The role under Apache Kafka's name. A node without a known leader is "unattached", even as a candidate. */
        public String role() {
            if (raft.leaderId() == raft.nodeId()) {
                return "leader";
            }
            if (raft.leaderId() < 0) {
                return "unattached";
            }
            return raft.voters().stream().anyMatch(voter -> voter.id() == raft.nodeId()) ? "follower" : "observer";
        }

        public int voters() {
            return raft.voters().size();
        }
    }

    /** The connections to other controllers; an in-process controller has none. */
    private record PeerNetwork(EventLoopGroup loops, GrpcRaftTransport transport) {}

    /** The transport of a quorum that has one voter and no observer. */
    private static final class NoPeers implements RaftTransport {
        @Override
        public void start(Receiver receiver) {}

        @Override
        public void send(int to, RaftMessage message) {}
    }

    private ControllerNode(
            ShardThread shard,
            ExecutorService disk,
            ExecutorService network,
            ControllerCore core,
            @Nullable PeerNetwork peers,
            ControlServer server) {
        this.shard = shard;
        this.disk = disk;
        this.network = network;
        this.core = core;
        this.peers = peers;
        this.server = server;
    }

    /** Starts a controller that reports no state changes. */
    public static ControllerNode start(
            ControllerConfig config, Disk files, ControlAccess access, Consumer<Throwable> fatal) throws IOException {
        return start(config, files, access, HistorySink.NONE, fatal);
    }

    /**
     * Recovers the metadata log (blocking), binds the listener and joins the quorum.
     *
     * @param events receives every metadata change, and the controller's own state changes
     * @param fatal called once, on any thread, after a disk failure or an invariant violation; the process should
     *     halt
     * @throws IOException if the directory or the port is unusable; the message says how to fix it
     */
    public static ControllerNode start(
            ControllerConfig config, Disk files, ControlAccess access, HistorySink events, Consumer<Throwable> fatal)
            throws IOException {
        int id = config.nodeId();
        Consumer<Throwable> once = once(fatal);
        ShardThread shard = new ShardThread("controller-" + id, once);
        ExecutorService disk = ControllerThreads.disk(id);
        AtomicReference<@Nullable ControllerCore> running = new AtomicReference<>();
        // The process may also be a broker, so a full disk must not terminate it. Leadership should move to a
        // controller that can write, though.
        var reserve = new MetadataReserve(files, config.metadataDir());
        RetryingDisk retryingDisk = new RetryingDisk(reserve.drawing(), () -> resignLeadership(shard, running.get()));
        ExecutorService network = ControllerThreads.network();
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
                1, ControllerThreads.named("controller-net-" + id), NioIoHandler.newFactory());
        try {
            AtomicReference<GrpcRaftTransport> built = new AtomicReference<>();
            ControllerCore core = ControllerCore.open(
                    config,
                    new ControllerCore.ControllerContext(retryingDisk, shard, disk, random(), events, once),
                    new TcpLivenessProbe(network),
                    livenessMonitor ->
                            built.updateAndGet(_ -> raftTransport(config, shard, loops, livenessMonitor, access)));
            reserve.keepFilled(shard, disk);
            GrpcRaftTransport transport = Objects.requireNonNull(built.get(), "built by open");
            ControlAccess.ListenerContext controllerView = new ControlAccess.ListenerContext(
                    core::committed, core::leaderId, config.settings().users(), core.hadNarrowAdmission());
            LocalController local = new LocalController(
                    config.clusterId(), config.quorum().advertised(), shard, core.raft(), core.service());
            ControlServer server = ControlServer.start(
                    listen(config),
                    id,
                    config.clusterId(),
                    loops,
                    transport,
                    core.service(),
                    access.serverCredentials().apply(controllerView, local));
            running.set(core);
            shard.start();
            core.start();
            if (config.quorum().dynamic()) {
                new VoterSetReconciler(id, shard, core.raft(), transport).start();
            }
            return new ControllerNode(shard, disk, network, core, new PeerNetwork(loops, transport), server);
        } catch (IOException | RuntimeException e) {
            shard.close();
            var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            network.shutdownNow();
            disk.shutdownNow();
            throw e;
        }
    }

    /**
     * Starts the only controller of an embedded cluster. It binds no port; brokers reach it through {@code link}.
     *
     * @throws IOException if the directory is unusable; the message says how to fix it
     */
    public static ControllerNode startInProcess(
            ControllerConfig config, Disk files, InProcessControl link, HistorySink events, Consumer<Throwable> fatal)
            throws IOException {
        if (config.quorum().dynamic() || config.quorum().voters().size() != 1) {
            throw new IllegalArgumentException("An in-process controller must be the only voter of a static quorum.");
        }
        int id = config.nodeId();
        Consumer<Throwable> once = once(fatal);
        ShardThread shard = new ShardThread("controller-" + id, once);
        ExecutorService disk = ControllerThreads.disk(id);
        ExecutorService network = ControllerThreads.embeddedNetwork(id);
        try {
            ControllerCore core = ControllerCore.open(
                    config,
                    new ControllerCore.ControllerContext(
                            new RetryingDisk(files, () -> {}), shard, disk, random(), events, once),
                    new TcpLivenessProbe(network),
                    _ -> new NoPeers());
            shard.start();
            core.start();
            ControlServer server = ControlServer.inProcess(link, config.clusterId(), core.service());
            return new ControllerNode(shard, disk, network, core, null, server);
        } catch (IOException | RuntimeException e) {
            shard.close();
            network.shutdownNow();
            disk.shutdownNow();
            throw e;
        }
    }

    private static void resignLeadership(Shard shard, @Nullable ControllerCore core) {
        if (core != null) {
            shard.execute(() -> core.raft().transferLeadership(() -> {}));
        }
    }

    private static GrpcRaftTransport raftTransport(
            ControllerConfig config,
            Shard shard,
            EventLoopGroup loops,
            BrokerLivenessMonitor livenessMonitor,
            ControlAccess access) {
        QuorumConfig quorum = config.quorum();
        return new GrpcRaftTransport(
                new GrpcRaftTransport.Self(config.nodeId(), config.clusterId(), quorum.self()),
                quorum.voters(),
                quorum.bootstrap(),
                shard,
                loops,
                livenessMonitor,
                access.channelCredentials());
    }

    private static InetSocketAddress listen(ControllerConfig config) {
        return config.listenHost().isEmpty()
                ? new InetSocketAddress(config.listenPort())
                : new InetSocketAddress(config.listenHost(), config.listenPort());
    }

    private static Consumer<Throwable> once(Consumer<Throwable> fatal) {
        AtomicBoolean reported = new AtomicBoolean();
        return problem -> {
            LOG.error("The controller stopped after a fatal error", problem);
            if (reported.compareAndSet(false, true)) {
                fatal.accept(problem);
            }
        };
    }

    private static RandomGenerator random() {
        return RandomGeneratorFactory.of("L64X128MixRandom").create(new SecureRandom().nextLong());
    }

    /** The port of the controller listener. */
    public int port() {
        return server.port();
    }

    /** See {@link ControlServer#serveHistory}. */
    public void serveHistory(Function<byte[], CompletableFuture<byte[]>> reader) {
        server.serveHistory(reader);
    }

    /** The iteration tracker of the controller's event loop, used to detect stalls. */
    public Turn iteration() {
        return shard.turn();
    }

    public CompletableFuture<Status> status() {
        CompletableFuture<Status> status = new CompletableFuture<>();
        shard.execute(() -> status.complete(
                new Status(core.raft().status(), core.active(), core.committed().offset())));
        return status;
    }

    public CompletableFuture<QuorumActivity> activity() {
        RaftTraffic traffic = peers == null ? new RaftTraffic() : peers.transport.traffic();
        return CompletableFuture.supplyAsync(() -> traffic.with(core.raftActivity()), shard::execute);
    }

    /** The latest metadata that this node knows to be committed. */
    public CompletableFuture<ClusterImage> image() {
        CompletableFuture<ClusterImage> image = new CompletableFuture<>();
        shard.execute(() -> image.complete(core.committed()));
        return image;
    }

    /** Like {@link #image}, without waiting for the event loop. */
    public ClusterImage committed() {
        return core.committed();
    }

    /** Shuts down gracefully, transferring leadership first. Returns once everything is closed. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            CountDownLatch transferred = new CountDownLatch(1);
            shard.execute(() -> core.raft().transferLeadership(transferred::countDown));
            await(transferred, "transferring leadership");
            stop();
        }
    }

    /** Stops abruptly, like a crash, without notifying peers. For tests. */
    public void kill() {
        if (closed.compareAndSet(false, true)) {
            stop();
        }
    }

    private void stop() {
        CountDownLatch stopped = new CountDownLatch(2);
        shard.execute(() -> {
            if (peers != null) {
                peers.transport.close();
            }
            core.close(stopped::countDown);
            // Closed last: a controller that is still active would fence every broker that it disconnects.
            shard.execute(() -> {
                server.close();
                stopped.countDown();
            });
        });
        await(stopped, "closing the metadata log");
        // Before the executors that it hands work to: a rejected task would be a fatal error.
        shard.close();
        if (peers != null) {
            // A loop that is told to stop during a task ends without closing its channels, so they are closed first.
            server.awaitClosed(STOP_TIMEOUT_MS);
            peers.loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(STOP_TIMEOUT_MS);
        }
        network.shutdownNow();
        disk.shutdown();
        try {
            // The node unlocks the directory next, and the space reserve may just be growing there.
            var _ = disk.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void await(CountDownLatch latch, String what) {
        try {
            if (!latch.await(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("Timed out {} after {} ms", what, STOP_TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
