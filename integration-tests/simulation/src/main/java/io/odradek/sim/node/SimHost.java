package io.odradek.sim.node;

import com.google.protobuf.ByteString;
import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.app.MetadataCatchUp;
import io.odradek.broker.replica.HostLimits;
import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.broker.replica.schedule.IdleSettings;
import io.odradek.broker.validation.SchemaValidation;
import io.odradek.common.history.HistorySink;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.config.TieredStorageKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.ControllerConfig;
import io.odradek.controller.ControllerCore;
import io.odradek.controller.QuorumConfig;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.controller.runtime.ForwardChecks;
import io.odradek.controller.runtime.LivenessProbe;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.log.dir.InitialFeatures;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.io.AsyncWriteDisk;
import io.odradek.log.io.Disk;
import io.odradek.log.io.FlakyDisk;
import io.odradek.log.io.Invariants;
import io.odradek.log.io.SimBucket;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.log.shard.Shard;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftTransport;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.runtime.NodeTrace;
import io.odradek.raft.sim.SimNetwork;
import io.odradek.raft.sim.SimProcess;
import io.odradek.raft.store.CorruptStoreException;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.wire.api.ClusterLevel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A simulated machine across all its restarts. Its disk outlives its processes. */
public final class SimHost {
    static final String LISTENER = "PLAINTEXT";
    private static final long FASTEST_IO_NANOS = 20_000;

    /** Tight limits, so that logs close their files often and many reads miss the page cache. */
    private static final HostLimits LIMITS = new HostLimits(36, 256 << 10, 1L << 30);

    /** Mostly short, so that replicas are deactivated between any two steps of a protocol. */
    private static final List<IdleSettings> IDLE_SETTINGS = List.of(
            IdleSettings.DEFAULT,
            new IdleSettings(0, 30_000_000),
            new IdleSettings(0, 200_000_000),
            new IdleSettings(2, 1_000_000_000));

    private final SimEnvironment world;
    private final HostPlan plan;
    private final SplittableRandom random;
    private final SimDisk disk;
    private final FlakyDisk brokerDisk;
    private final Drives drives;
    private final Map<Path, Long> directoryDelayNanos = new HashMap<>();
    private final Set<UUID> incarnations = new HashSet<>();
    private final Set<Map.Entry<Path, Integer>> flippedBatches = new HashSet<>();
    private IdleSettings idle = IdleSettings.DEFAULT;
    private @Nullable BiFunction<Shard, Executor, SchemaValidation> validation;
    private @Nullable IoPauses ioPauses;
    private int maintenanceHolds;
    private long ioNanosMax;
    private long ioDelayNanos;
    private long metadataStallEndNanos;
    private int startCount;
    private boolean lostFiles;
    private @Nullable HostProcess current;
    private @Nullable MetadataBitFlip bitFlip;

    public SimHost(SimEnvironment world, HostPlan plan, SplittableRandom random) {
        this.world = world;
        this.plan = plan;
        this.random = random;
        this.disk = new SimDisk(random.split());
        this.brokerDisk = new FlakyDisk(disk);
        this.drives = Drives.of(plan.id(), disk, plan.logDirs());
        this.ioNanosMax = plan.ioNanosMax();
        if (!world.bugs().mayBlockOnReads()) {
            disk.onColdRead(this::onBlockingRead);
        }
    }

    /** Sets when its replicas are deactivated, from the next start on. */
    public void setIdleSettings(IdleSettings settings) {
        idle = settings;
    }

    /** Gives its broker schema validation from the next start on. The factory gets the control event loop and two threads. */
    public void setValidation(BiFunction<Shard, Executor, SchemaValidation> factory) {
        validation = factory;
    }

    /** Chooses the {@link #setIdleSettings idle settings} by the seed of a run. */
    public void varyIdleSettings(long seed) {
        idle = IDLE_SETTINGS.get(Math.floorMod(seed, IDLE_SETTINGS.size()));
    }

    private void onBlockingRead(Path file) {
        if (current != null && current.shards.stream().anyMatch(Shard::inShard)) {
            world.fail(new IllegalStateException(
                    "An event loop of node %d blocked on a read of %s".formatted(id(), file)));
        }
    }

    static int idOf(String hostName) {
        return Integer.parseInt(hostName.substring("node-".length()));
    }

    static String nameOf(int id) {
        return "node-" + id;
    }

    public int id() {
        return plan.id();
    }

    public HostPlan plan() {
        return plan;
    }

    public SimDisk disk() {
        return disk;
    }

    /** The disk as the broker sees it. A controller waits until a shortage has passed, so to it that is a slow disk. */
    public FlakyDisk brokerDisk() {
        return brokerDisk;
    }

    /** The bucket that this host's broker uses, if it has tiered storage enabled. */
    public SimBucket bucket() {
        return world.store().bucket();
    }

    /** For fault injectors that replace disks. No process may be running meanwhile. */
    public Drives drives() {
        return drives;
    }

    /**
     * Whether a mounted log directory has failed, which only a restart repairs. With a single log directory the process
     * exits by itself.
     */
    public boolean hasFailedDirectory() {
        BrokerCore running = broker();
        return running != null
                && drives.logDirs().size() > 1
                && drives.mounted().size() == drives.logDirs().size()
                && running.replicas().directories().states().stream().anyMatch(d -> !d.online());
    }

    /** Adds or removes a maintenance hold. No process starts while there is one. */
    public void holdForMaintenance(boolean open) {
        maintenanceHolds += open ? 1 : -1;
    }

    public boolean isUp() {
        return current != null;
    }

    public boolean isPaused() {
        return current != null && current.process.isPaused();
    }

    /** Drops the traffic of connections from {@code other} to this host's Kafka port, until the network heals. */
    public void blockKafkaPort(SimHost other) {
        world.streams().block(other.id(), id(), SimKafkaPort.SERVICE);
    }

    /** The same for the controller's port. */
    public void blockControlPort(SimHost other) {
        world.streams().block(other.id(), id(), SimControlPort.SERVICE);
    }

    /** Rejects a broker's connections to this host's controller, and that controller's probes of it. */
    public void rejectControlTraffic(SimHost broker) {
        world.streams().reject(broker.id(), id(), SimControlPort.SERVICE);
        world.streams().reject(id(), broker.id(), SimKafkaPort.SERVICE);
    }

    /** Resets all connections of brokers to this host's controller. */
    public void resetControlPort() {
        world.streams().reset(id(), SimControlPort.SERVICE);
    }

    /** Makes {@code node} look for this host's Kafka port on another host, as with a stale name. */
    public void misdirect(int node, int otherHost) {
        world.streams().misdirect(node, id(), SimKafkaPort.SERVICE, otherHost);
    }

    /** No operation on the metadata log completes for that long. */
    public void stallMetadataDisk(long nanos) {
        metadataStallEndNanos = world.scheduler().nowNanos() + nanos;
    }

    /** The number of connections to or from this host. */
    public int connections() {
        return world.streams().open(id());
    }

    /** How often a process was started on this host. */
    public int startCount() {
        return startCount;
    }

    /** The incarnation ids of all brokers that ran on this host. */
    public Set<UUID> incarnations() {
        return Set.copyOf(incarnations);
    }

    /** Null if no process runs, the host has no broker role, or the broker is still opening. */
    public @Nullable BrokerCore broker() {
        return current == null ? null : current.broker;
    }

    public @Nullable ControllerCore controller() {
        return current == null ? null : current.controller;
    }

    /**
     * Flips one bit of the controller's fsynced data. No process may be running. From now on, exiting because of
     * corruption is correct.
     *
     * @return false if there is no file to corrupt
     */
    public boolean corruptMetadata() {
        bitFlip = MetadataBitFlip.in(disk, Drives.METADATA, random).orElse(null);
        if (bitFlip != null) {
            world.note("node %d: one bit of %s is flipped".formatted(id(), bitFlip.file()));
        }
        return bitFlip != null;
    }

    /** Records that a replica's file was damaged on this host. */
    public void lostFile() {
        lostFiles = true;
    }

    /** Flips a bit of a segment, in the batch at {@code batchPosition}. A process may be running. */
    public void flipBit(Path segment, int batchPosition, long bit) {
        try {
            disk.flipBit(segment, bit);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        flippedBatches.add(Map.entry(segment, batchPosition));
        lostFile();
    }

    public boolean hasFlippedBit(Path segment, int batchPosition) {
        return flippedBatches.contains(Map.entry(segment, batchPosition));
    }

    public boolean hasLostFiles() {
        return lostFiles;
    }

    /** Whether a flipped metadata bit is still in place. */
    public boolean isDamaged() {
        return bitFlip != null;
    }

    /** Undoes {@link #corruptMetadata}. */
    public void repairMetadata() {
        MetadataBitFlip repaired = bitFlip;
        bitFlip = null;
        if (repaired != null) {
            world.note("node %d: %s is repaired".formatted(id(), repaired.file()));
            repaired.undo();
        }
    }

    /** Sets the maximum latency of file operations. */
    public void ioNanosMax(long nanos) {
        ioNanosMax = nanos;
    }

    /** Adds a fixed delay to the file operations that start from now on. */
    public void delayIo(long nanos) {
        ioDelayNanos = nanos;
    }

    /** Like {@link #delayIo(long)}, for one of several log directories. */
    public void delayIo(Path directory, long nanos) {
        directoryDelayNanos.put(directory, nanos);
    }

    /** Lets I/O tasks pause at disk calls. Null ends that, and finishes a paused task. */
    public void pauseIo(@Nullable IoPauses pauses) {
        ioPauses = pauses;
        if (pauses == null && current != null) {
            current.ioThreads.finishPaused();
        }
    }

    public long plannedIoNanosMax() {
        return plan.ioNanosMax();
    }

    /** Starts a process, if none runs. */
    public void start() {
        if (current != null || maintenanceHolds > 0) {
            return;
        }
        startCount++;
        world.note("node %d starts, incarnation %d".formatted(id(), startCount));
        world.streams().hostReturned(id());
        HostProcess started = new HostProcess();
        current = started;
        started.guard(started::open);
    }

    /** Simulates kill -9: written data survives in the page cache, and peers see their connections reset. */
    public void kill() {
        end("is killed", true, disk::kill);
    }

    /** Simulates a power cut: peers are not notified, and data that was not fsynced may be lost. */
    public void cutPower() {
        end("loses power", false, disk::crash);
    }

    /** The process exits by itself. */
    private void exit(String reason) {
        end(reason, true, disk::kill);
    }

    private void end(String how, boolean hostAlive, Runnable toDisk) {
        HostProcess dying = current;
        if (dying != null) {
            world.note("node %d %s".formatted(id(), how));
            dying.process.kill();
            if (ioPauses != null) {
                world.scheduler().after(0, dying.ioThreads::finishPaused);
            }
            current = null;
            world.raftNetwork().leave(id(), hostAlive);
            world.streams().processDied(id(), hostAlive);
        }
        toDisk.run();
        brokerDisk.heal();
    }

    /** Starts a controlled shutdown, as on SIGTERM. The process exits when it completes. */
    public void stop() {
        HostProcess ending = current;
        BrokerCore broker = ending == null ? null : ending.broker;
        if (ending == null || ending.process.isPaused()) {
            return;
        }
        world.note("node %d begins a controlled shutdown".formatted(id()));
        if (broker == null) {
            ending.transferLeadershipAndExit();
        } else {
            var _ = broker.controlledShutdown(10_000)
                    .thenCompose(_ -> broker.close())
                    .thenRun(() -> ending.control.execute(ending::transferLeadershipAndExit));
        }
    }

    public void pause() {
        if (current != null) {
            world.note("node %d freezes".formatted(id()));
            current.process.pause();
        }
    }

    public void resume() {
        if (current != null && current.process.isPaused()) {
            world.note("node %d resumes".formatted(id()));
            current.process.resume();
        }
    }

    /** One process. */
    final class HostProcess {
        private final SimProcess process;
        private final IoThreads ioThreads;
        private final Shard control;
        private final List<Shard> shards = new ArrayList<>();
        private @Nullable BrokerCore broker;
        private @Nullable ControllerCore controller;
        private boolean opening = true;

        HostProcess() {
            double drift = 1 + (random.nextDouble() - 0.5) * 2 * plan.clockDrift();
            process = new SimProcess(world.scheduler(), drift);
            ioThreads = new IoThreads(process, () -> ioPauses, this::guard);
            control = shard();
            for (int i = 0; i < plan.shards(); i++) {
                shards.add(shard());
            }
        }

        private Shard shard() {
            return new GuardedShard(process.newShard(), ioThreads);
        }

        /** Runs {@code task} as code of this process. */
        @SuppressWarnings("CatchingThrowable") // Any escaping throwable fails the run.
        void guard(Runnable task) {
            if (current != this) {
                return;
            }
            try {
                Invariants.observe(this::onViolation, task);
            } catch (SimulatedCrash powerCut) {
                // Handled below.
            } catch (Throwable problem) {
                if (!isUnwinding()) {
                    world.fail(problem);
                }
            }
            if (current == this && disk.isDown()) {
                cutPower();
            }
        }

        /** Reported outside the node, which could catch what an environment throws. */
        private void onViolation(IllegalStateException violation) {
            if (!isUnwinding()) {
                world.scheduler().after(0, () -> world.fail(violation));
            }
        }

        /** The code that unwinds after a power cut, or in the paused task of a dead process, would not really run. */
        private boolean isUnwinding() {
            return disk.isDown() || (current != this && ioThreads.inPausableTask());
        }

        void open() {
            try {
                if (plan.controller()) {
                    openController();
                }
                if (plan.broker()) {
                    openBroker();
                }
                opening = false;
                disk.dropCaches();
            } catch (IOException e) {
                fatal(e);
            }
        }

        private void openController() throws IOException {
            Shard raftShard = shard();
            ControllerCore opened = ControllerCore.open(
                    new ControllerConfig(
                            id(),
                            plan.clusterId(),
                            nameOf(id()),
                            9093,
                            QuorumConfig.staticQuorum(id(), controllers(), "CONTROLLER"),
                            Drives.METADATA,
                            1000,
                            new BrokerSessionTimeouts(9000, 2000),
                            plan.properties(),
                            InitialUsers.NONE,
                            ByteString.EMPTY,
                            // The first leader decides, so seeds run at both levels.
                            new InitialFeatures(Map.of(ClusterLevel.FEATURE, id() % 2)),
                            ForwardChecks.NONE),
                    new ControllerCore.ControllerContext(
                            ioThreads.pausing(world.bugs().disk(id(), disk)),
                            raftShard,
                            io(
                                    1,
                                    () -> Math.max(
                                            0,
                                            metadataStallEndNanos
                                                    - world.scheduler().nowNanos())),
                            random.split(),
                            HistorySink.NONE,
                            this::fatal),
                    this::probe,
                    RaftPort::new,
                    new RaftTrace());
            MetadataBitFlip undetected = bitFlip;
            if (undetected != null && undetected.mustBeFound()) {
                throw new IllegalStateException(
                        "A controller started from a corrupt metadata log: " + undetected.file());
            }
            controller = opened;
            world.streams()
                    .listen(
                            id(),
                            process,
                            SimControlPort.SERVICE,
                            new SimControlPort(
                                    opened.service(),
                                    request -> {
                                        world.onTieringRequest(request);
                                        return world.bugs().onTieringRequest(request, opened.committed());
                                    },
                                    (request, response) -> world.onForwardResponse(id(), request, response)));
            opened.start();
        }

        private List<QuorumConfig.Member> controllers() {
            return plan.controllers().stream()
                    .map(other -> new QuorumConfig.Member(other, nameOf(other), 9093))
                    .toList();
        }

        private void openBroker() throws IOException {
            if (world.bugs().formatsMountPoints()) {
                drives.formatMissing(id());
            }
            Map<String, String> properties = new HashMap<>(plan.properties());
            properties.put("node.id", String.valueOf(id()));
            properties.put("process.roles", "broker");
            properties.put("listeners", LISTENER + "://" + nameOf(id()) + ":9092");
            properties.put("controller.listener.names", "CONTROLLER");
            properties.put("controller.quorum.bootstrap.servers", "unused:9093");
            properties.put("log.dirs", Drives.list(drives.logDirs()));
            BrokerConfig config = BrokerConfig.of(properties);
            BrokerCore opened = BrokerCore.open(
                    config,
                    NodeTopology.of(config),
                    new BrokerCore.Identity(plan.clusterId(), drives.mounted()),
                    new BrokerCore.Environment(
                            withAsyncWrites(ioThreads.pausing(world.bugs().disk(id(), brokerDisk))),
                            shards,
                            control,
                            io(4),
                            directory -> directoryIo(directory, io(4)),
                            probeIo(),
                            new SimControlTransport(
                                    world.streams(), world.bugs(), id(), process, control, plan.controllers()),
                            new SimPeerTransport(world.streams(), world.bugs(), id(), process),
                            Runnable::run,
                            random.split(),
                            new HostLimits(LIMITS.openFiles(), LIMITS.memoryBytes(), LIMITS.heapBytes(), idle),
                            List.of(),
                            HistorySink.NONE,
                            this::fatal,
                            config.get(TieredStorageKeys.SYSTEM_ENABLE) ? openStore() : null));
            broker = opened;
            incarnations.add(opened.incarnationId());
            if (validation != null) {
                opened.replicas().startValidation(validation.apply(control, io(2)));
            }

            var port = new SimKafkaPort(AccessControl.around(opened, config, control::nanoTime), shards);
            opened.liveness().onOutdated(() -> world.streams().reset(id(), SimKafkaPort.SERVICE));
            var caughtUp = MetadataCatchUp.of(opened.view(), id(), opened.incarnationId());
            opened.view().addListener((image, _) -> {
                if (caughtUp.isDone()) {
                    world.metadataApplied(id(), image);
                }
            });
            var _ = MetadataCatchUp.withBrokers(opened.view(), id(), opened.incarnationId())
                    .thenRun(() -> world.streams().listen(id(), process, SimKafkaPort.SERVICE, port));
            opened.start(List.of(new BrokerImage.Endpoint(LISTENER, nameOf(id()), 9092, "PLAINTEXT")));
        }

        private Executor directoryIo(@Nullable Path directory, Executor threads) {
            return task -> {
                long nanos = directoryDelayNanos.getOrDefault(directory, 0L);
                if (nanos == 0) {
                    threads.execute(task);
                } else {
                    process.after(nanos, () -> threads.execute(task));
                }
            };
        }

        private IoExecutor probeIo() {
            Executor thread = io(1);
            return new IoExecutor() {
                @Override
                public void execute(Runnable task) {
                    thread.execute(task);
                }

                @Override
                public Executor of(@Nullable Path directory) {
                    return directoryIo(directory, thread);
                }
            };
        }

        /** Every other process writes to its journals as with io_uring. */
        private Disk withAsyncWrites(Disk device) {
            Executor kernel = io(1);
            boolean enabled = (id() + startCount) % 2 == 0;
            Disk guarded = world.bugs().mayBlockOnReads()
                    ? device
                    : new LoopGuardDisk(
                            device, () -> control.inShard() || shards.stream().anyMatch(Shard::inShard), world::fail);
            return new AsyncWriteDisk(guarded) {
                @Override
                protected boolean canStart() {
                    return enabled && shards.stream().anyMatch(Shard::inShard);
                }

                @Override
                protected void start(BooleanSupplier write, Consumer<Boolean> done) {
                    Shard caller =
                            shards.stream().filter(Shard::inShard).findAny().orElseThrow();
                    kernel.execute(() -> {
                        boolean durable = write.getAsBoolean();
                        caller.execute(() -> done.accept(durable));
                    });
                }
            };
        }

        private ObjectStore openStore() {
            return world.bugs().store(world.store().open(id(), shard()), () -> broker);
        }

        /** Simulated I/O threads. Tasks that startup blocks on run inline. */
        private Executor io(int threads) {
            return io(threads, () -> 0);
        }

        private Executor io(int threads, LongSupplier stallNanos) {
            List<Executor> lanes = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                lanes.add(ioThreads.newThread(() -> stallNanos.getAsLong()
                        + ioDelayNanos
                        + random.nextLong(FASTEST_IO_NANOS, Math.max(ioNanosMax, FASTEST_IO_NANOS) + 1)));
            }
            int[] next = {0};
            return task -> {
                if (opening && threads > 1) {
                    task.run();
                } else {
                    lanes.get(next[0]++ % threads).execute(task);
                }
            };
        }

        /** Handles a fatal error. Exiting is correct after a disk fault; anything else is a bug. */
        private void fatal(Throwable problem) {
            if (current != this || disk.isDown()) {
                return;
            }
            for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
                String message = String.valueOf(cause.getMessage());
                boolean damaged = bitFlip != null && cause instanceof CorruptStoreException;
                if (damaged || message.contains("simulated") || message.contains("has no permission")) {
                    exit("exits: " + problem.getMessage());
                    return;
                }
            }
            world.fail(problem);
        }

        /** Transfers the Raft leadership, then exits. */
        void transferLeadershipAndExit() {
            ControllerCore leaving = controller;
            if (leaving == null) {
                exit("has stopped");
                return;
            }
            leaving.raft().transferLeadership(() -> leaving.close(() -> control.execute(() -> exit("has stopped"))));
        }

        private void probe(BrokerImage suspect, Consumer<LivenessProbe.Verdict> callback) {
            int host = idOf(suspect.endpoints().getFirst().host());
            world.streams().connect(id(), process, host, SimKafkaPort.SERVICE, false, new StreamNetwork.Receiver() {
                @Override
                public void opened(StreamNetwork.Stream stream) {
                    stream.close();
                    callback.accept(LivenessProbe.Verdict.ACCEPTED);
                }

                @Override
                public void received(Object message) {}

                @Override
                public void closed(String reason) {
                    callback.accept(
                            reason.contains("refused") ? LivenessProbe.Verdict.REFUSED : LivenessProbe.Verdict.UNKNOWN);
                }
            });
        }

        /** Reports Raft steps to the {@link SimEnvironment}. */
        private final class RaftTrace implements NodeTrace {
            @Override
            public void stepped(RaftCore core, Input input, List<Output> outputs, long nowNanos) {
                world.onRaftStep(id(), core, input, outputs);
            }
        }

        /** This process's transport on the simulated Raft network. */
        private final class RaftPort implements RaftTransport {
            private final BrokerLivenessMonitor livenessMonitor;

            RaftPort(BrokerLivenessMonitor livenessMonitor) {
                this.livenessMonitor = livenessMonitor;
            }

            @Override
            public void start(Receiver receiver) {
                world.raftNetwork().join(id(), process, new RaftEndpoint(livenessMonitor, receiver));
            }

            @Override
            public void send(int to, RaftMessage message) {
                if (!disk.isDown()) {
                    world.raftNetwork().send(id(), to, world.bugs().onRaftMessage(message));
                }
            }
        }

        /**
         * Reports peer connections to the broker liveness monitor as the production transport does, on the controller's
         * event loop.
         */
        private final class RaftEndpoint implements SimNetwork.Endpoint<RaftMessage> {
            private final BrokerLivenessMonitor livenessMonitor;
            private final RaftTransport.Receiver receiver;

            RaftEndpoint(BrokerLivenessMonitor livenessMonitor, RaftTransport.Receiver receiver) {
                this.livenessMonitor = livenessMonitor;
                this.receiver = receiver;
            }

            @Override
            public void received(int from, RaftMessage message) {
                ioThreads.runOnLoop(() -> {
                    if (livenessMonitor.peerLevels().admits(from, ClusterLevel.LATEST)) {
                        receiver.received(from, message);
                    }
                });
            }

            @Override
            public void connected(int peer) {
                ioThreads.runOnLoop(() -> {
                    livenessMonitor.onPeerConnected(peer);
                    receiver.connected(peer);
                });
            }

            @Override
            public void disconnected(int peer) {
                ioThreads.runOnLoop(() -> {
                    livenessMonitor.onPeerDied(peer);
                    receiver.disconnected(peer);
                });
            }
        }
    }
}
