package io.odradek.controller;

import io.odradek.common.history.HistorySink;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.runtime.DelegationTokenExpiry;
import io.odradek.controller.runtime.DeletedTopicExpiry;
import io.odradek.controller.runtime.LivenessProbe;
import io.odradek.controller.server.ControlServer;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Shard;
import io.odradek.raft.Raft;
import io.odradek.raft.RaftTransport;
import io.odradek.raft.runtime.NodeTrace;
import io.odradek.raft.runtime.RaftActivity;
import io.odradek.raft.runtime.RaftNode;
import io.odradek.wire.control.ControlServiceGrpc;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The I/O-independent part of a controller: Raft, the metadata state machine and the control service for brokers.
 * {@link ControllerNode} runs it on real threads, files and gRPC, the cluster simulator on simulated ones. Confined to
 * its event loop, except for {@link #open} and {@link #start}.
 */
public final class ControllerCore {
    private final ControllerLoop loop;
    private final RaftNode raft;
    private final ControlServiceGrpc.AsyncService service;

    /**
     * The runtime dependencies of a controller.
     *
     * @param shard the event loop that runs the controller
     * @param io runs the file operations of the metadata log, one at a time
     * @param events receives the state changes
     * @param fatal called on a fatal error; the process must exit
     */
    public record ControllerContext(
            Disk disk,
            Shard shard,
            Executor io,
            RandomGenerator random,
            HistorySink events,
            Consumer<Throwable> fatal) {}

    private ControllerCore(ControllerLoop loop, RaftNode raft, ControlServiceGrpc.AsyncService service) {
        this.loop = loop;
        this.raft = raft;
        this.service = service;
    }

    /**
     * Recovers the metadata log (blocking).
     *
     * @param transport creates the transport to the other controllers, which notifies the liveness monitor when a
     *     peer's process has died
     * @throws IOException if the directory is unusable; the message says how to fix it
     */
    public static ControllerCore open(
            ControllerConfig config,
            ControllerContext context,
            LivenessProbe probe,
            Function<BrokerLivenessMonitor, RaftTransport> transport)
            throws IOException {
        return open(config, context, probe, transport, (core, input, outputs, now) -> {});
    }

    /** Opens the controller and reports every Raft step to {@code trace}. */
    public static ControllerCore open(
            ControllerConfig config,
            ControllerContext context,
            LivenessProbe probe,
            Function<BrokerLivenessMonitor, RaftTransport> transport,
            NodeTrace trace)
            throws IOException {
        ControllerLoop loop = new ControllerLoop(context.shard(), config.settings(), context.random());
        loop.events().reportTo(context.events());
        // The configured voters apply until the log has a voter set.
        loop.votersChanged(config.quorum().voters());
        BrokerLivenessMonitor livenessMonitor = new BrokerLivenessMonitor(context.shard(), loop, probe);
        DelegationTokenExpiry _ = new DelegationTokenExpiry(context.shard(), loop);
        DeletedTopicExpiry _ = new DeletedTopicExpiry(context.shard(), loop);
        RaftNode raft = RaftNode.open(
                config.raft(),
                loop,
                new RaftNode.Ground(
                        context.disk(),
                        context.shard(),
                        context.io(),
                        transport.apply(livenessMonitor),
                        context.random(),
                        context.fatal()),
                trace);
        loop.attach(raft);
        loop.checkForwardedRequests(config.checks());
        return new ControllerCore(
                loop,
                raft,
                ControlServer.service(
                        context.shard(),
                        loop,
                        livenessMonitor,
                        raft,
                        config.quorum().listenerName()));
    }

    /** Starts participating in the quorum. */
    public void start() {
        raft.start();
    }

    /** The control service that brokers call. Thread-safe. */
    public ControlServiceGrpc.AsyncService service() {
        return service;
    }

    public Raft raft() {
        return raft;
    }

    public RaftActivity raftActivity() {
        return raft.activity();
    }

    public boolean active() {
        return loop.active();
    }

    /** See {@link io.odradek.wire.upgrade.CertificateAdmission}. Call it before {@link #start}. */
    boolean hadNarrowAdmission() {
        return loop.admission().wasNarrow();
    }

    /** The quorum leader's node id, or -1 if unknown. Thread-safe. */
    public int leaderId() {
        return loop.leaderId();
    }

    /** The latest metadata that this node knows to be committed. Thread-safe. */
    public ClusterImage committed() {
        return loop.committed();
    }

    /** Closes the metadata log; {@code done} runs on the event loop. */
    public void close(Runnable done) {
        raft.close(done);
    }
}
