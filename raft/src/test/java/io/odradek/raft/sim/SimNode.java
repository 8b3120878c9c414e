package io.odradek.raft.sim;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.log.shard.Shard;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.RaftTransport;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.runtime.NodeTrace;
import io.odradek.raft.runtime.RaftNode;
import io.odradek.raft.store.CorruptStoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One member of a simulated quorum across all its restarts: its disk outlives its process. */
final class SimNode {

    final int id;
    SimDisk disk;
    private final RaftSimulation simulation;
    private RaftConfig config;
    private int disks = 1;

    /** A backup of its disk, taken while it was down. */
    private @Nullable Map<Path, byte[]> backup;

    /** A bit on its disk was flipped, so stopping is the correct behaviour. */
    private boolean corrupt;

    private long stalledUntilNanos;
    private final SplittableRandom random;

    @Nullable
    SimProcess process;

    @Nullable
    RaftNode node;

    @Nullable
    SimMachine machine;

    private @Nullable Shard shard;

    SimNode(RaftSimulation simulation, RaftConfig config, SplittableRandom random) {
        this.simulation = simulation;
        this.config = config;
        this.id = config.nodeId();
        this.random = random;
        this.disk = new SimDisk(random.split());
    }

    Voter identity() {
        return new Voter(id, config.directoryId(), "sim", id);
    }

    /**
     * Restarts with a blank disk: in a dynamic quorum as a new node that is formatted to join, in a static quorum under
     * its voter id.
     */
    void replaceDisk() {
        crash(random.nextBoolean());
        corrupt = false;
        disks++;
        disk = new SimDisk(random.split());
        backup = null;
        if (config.quorum() == RaftConfig.Quorum.DYNAMIC) {
            simulation.operator().lose(config.directoryId());
            config = new RaftConfig(
                    id,
                    new UUID(id, disks),
                    RaftConfig.Quorum.DYNAMIC,
                    List.of(),
                    config.directory(),
                    config.electionTimeoutMs(),
                    config.heartbeatMs(),
                    config.limits(),
                    config.snapshots());
        } else {
            simulation.diskFaultGuard().onReplaced(this);
        }
        startLater();
    }

    /** Restarts from the backup of its disk; false if there is none yet. */
    boolean restoreOlderDisk() {
        Map<Path, byte[]> copy = backup;
        if (copy == null || corrupt) {
            return false;
        }
        simulation.diskFaultGuard().onRestoredOlder(this);
        crash(random.nextBoolean());
        disk = new SimDisk(random.split());
        try {
            disk.createDirectories(config.directory());
            for (Map.Entry<Path, byte[]> file : copy.entrySet()) {
                try (DiskFile written = disk.open(file.getKey(), Disk.Mode.CREATE)) {
                    written.write(ByteBuffer.wrap(file.getValue()), 0);
                    written.sync();
                }
            }
            for (Path path = config.directory(); path != null; path = path.getParent()) {
                disk.syncDirectory(path);
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        startLater();
        return true;
    }

    /** Backs up the disk while the node is down. */
    private void backUp() {
        Map<Path, byte[]> copy = new LinkedHashMap<>();
        try {
            if (!disk.exists(config.directory())) {
                return;
            }
            for (Path path : storeFiles()) {
                try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
                    ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
                    while (bytes.hasRemaining() && file.read(bytes, bytes.position()) > 0) {}
                    copy.put(path, bytes.array());
                }
            }
            backup = copy;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void startLater() {
        simulation.scheduler().after(random.nextLong(2_000_000_000L), () -> {
            if (!isUp()) {
                start();
            }
        });
    }

    /**
     * Flips one bit in data that is certainly fsynced: a closed log segment, a snapshot or the vote. Corruption of the
     * latest write would be indistinguishable from a torn write.
     */
    boolean flipBit() {
        try {
            List<Path> files = new ArrayList<>();
            List<Path> logs = new ArrayList<>();
            for (Path path : storeFiles()) {
                String name = String.valueOf(path.getFileName());
                (name.endsWith(".raftlog") ? logs : files).add(path);
            }
            files.removeIf(path -> path.toString().endsWith(".tmp"));
            files.addAll(logs.subList(0, Math.max(0, logs.size() - 1)));
            if (files.isEmpty()) {
                return false;
            }
            Path victim = files.get(random.nextInt(files.size()));
            long size;
            try (DiskFile file = disk.open(victim, Disk.Mode.READ)) {
                size = file.size();
            }
            disk.flipBit(victim, random.nextLong(size * 8));
            corrupt = true;
            return true;
        } catch (SimulatedCrash | IOException armed) {
            // Another injected fault fired here instead.
            crashIfDiskIsDown();
            return false;
        }
    }

    /** Cuts the power, and then deletes or shortens one of the store's files. */
    void loseFile() {
        crash(true);
        disk.crashAtOperation(-1);
        disk.failAtOperation(-1);
        List<Path> files = storeFiles();
        Path victim = files.get(random.nextInt(files.size()));
        try {
            try (DiskFile file = disk.open(victim, Disk.Mode.READ_WRITE)) {
                file.truncate(random.nextLong(file.size() + 1));
                file.sync();
            }
            if (random.nextBoolean()) {
                disk.delete(victim);
                disk.syncDirectory(config.directory());
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<Path> storeFiles() {
        return disk.files().stream()
                .filter(path -> config.directory().equals(path.getParent()))
                .sorted()
                .toList();
    }

    boolean isCorrupt() {
        return corrupt;
    }

    /** The disk hangs until then. */
    void stall(long untilNanos) {
        stalledUntilNanos = untilNanos;
    }

    boolean isUp() {
        return process != null;
    }

    /** Starts a new incarnation. A crash during recovery leaves the node down. */
    void start() {
        RaftSwarmOptions swarm = simulation.swarm();
        double drift = 1 + (random.nextDouble() - 0.5) * swarm.clockDrift();
        SimProcess newProcess = new SimProcess(simulation.scheduler(), drift);
        SimMachine state = new SimMachine(new AppliedListener());
        Shard loop = newProcess.newShard();
        process = newProcess;
        machine = state;
        shard = loop;
        try {
            RaftNode raft = RaftNode.open(
                    config,
                    state,
                    new RaftNode.Ground(
                            simulation.bugs().disk(disk),
                            loop,
                            io(newProcess),
                            simulation.bugs().transport(new SimTransport(newProcess)),
                            random.split(),
                            this::fatal),
                    new Trace());
            node = raft;
            raft.start();
        } catch (IOException e) {
            fatal(e);
        } catch (SimulatedCrash powerCut) {
            // Handled below.
        }
        crashIfDiskIsDown();
    }

    /** Runs {@code task} on the node's event loop, if it is up. */
    void onShard(Consumer<RaftNode> task) {
        Shard loop = shard;
        RaftNode raft = node;
        if (loop != null && raft != null) {
            loop.execute(() -> task.accept(raft));
        }
    }

    private Executor io(SimProcess newProcess) {
        Executor lane = newProcess.newLane(() -> {
            long stall = stalledUntilNanos - simulation.scheduler().nowNanos();
            return Math.max(0, stall) + random.nextLong(20_000, simulation.slowestIoNanos() + 1);
        });
        return task -> lane.execute(() -> {
            try {
                task.run();
            } catch (SimulatedCrash powerCut) {
                // Handled below.
            }
            crashIfDiskIsDown();
        });
    }

    private void crashIfDiskIsDown() {
        if (disk.isDown()) {
            crash(random.nextBoolean());
        }
    }

    /** The node stopped itself, which is correct after a disk failure and a bug otherwise. */
    private void fatal(Throwable problem) {
        if (disk.isDown()) {
            return;
        }
        if (corrupt && problem instanceof CorruptStoreException) {
            simulation.count("damage found");
            replaceDisk();
            return;
        }
        boolean injected = problem instanceof IOException
                && String.valueOf(problem.getMessage()).contains("simulated");
        if (!injected) {
            simulation.fail(problem);
        }
        crash(true);
    }

    /** Ends this incarnation, like a power loss. */
    void crash(boolean reset) {
        SimProcess dying = process;
        if (dying != null) {
            dying.kill();
            simulation.network().leave(id, reset);
        }
        process = null;
        node = null;
        machine = null;
        shard = null;
        disk.crash();
        if (simulation.swarm().faults().olderDiskRestores() > 0 && !corrupt && random.nextInt(3) == 0) {
            backUp();
        }
    }

    private final class Trace implements NodeTrace {
        @Override
        public void stepped(RaftCore core, Input input, List<Output> outputs, long nowNanos) {
            simulation.stepped(id, core, input, outputs);
        }
    }

    /**
     * This node's transport during one incarnation. It can send to the peers that Raft listed, to those that contacted
     * it, and to the bootstrap servers under negative ids.
     */
    private final class SimTransport implements RaftTransport {
        private final SimProcess incarnation;
        private final Set<Integer> contacted = new HashSet<>();
        private Set<Integer> reachable = Set.of();

        SimTransport(SimProcess incarnation) {
            this.incarnation = incarnation;
        }

        @Override
        public void start(Receiver receiver) {
            simulation.network().join(id, incarnation, new SimNetwork.Endpoint<>() {
                @Override
                public void received(int from, RaftMessage message) {
                    contacted.add(from);
                    receiver.received(from, message);
                }

                @Override
                public void connected(int peer) {
                    receiver.connected(peer);
                }

                @Override
                public void disconnected(int peer) {
                    receiver.disconnected(peer);
                }
            });
        }

        @Override
        public void send(int to, RaftMessage message) {
            if (to < 0) {
                simulation.network().send(id, -to, message);
            } else if (reachable.contains(to) || contacted.contains(to)) {
                simulation.network().send(id, to, message);
            }
        }

        @Override
        public void reach(List<Voter> voters) {
            reachable = voters.stream().map(Voter::id).collect(Collectors.toSet());
        }

        @Override
        public Set<Integer> bootstrap() {
            return simulation.swarm().dynamic()
                    ? simulation.bootstrapServers().stream()
                            .map(server -> -server)
                            .collect(Collectors.toCollection(LinkedHashSet::new))
                    : Set.of();
        }
    }

    private final class AppliedListener implements SimMachine.Listener {
        @Override
        public void applied(long index, int term, long historyHash) {
            simulation.applied(id, index, term, historyHash);
        }
    }

    /** The hooks through which a bug is injected between a node and its environment; by default none. */
    interface Bugs {
        default Disk disk(Disk real) {
            return real;
        }

        default RaftTransport transport(RaftTransport real) {
            return real;
        }

        Bugs NONE = new Bugs() {};
    }
}
