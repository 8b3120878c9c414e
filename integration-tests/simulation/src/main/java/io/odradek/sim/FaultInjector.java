package io.odradek.sim;

import io.odradek.controller.ControllerCore;
import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.Weights;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.tier.StoreFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults that the {@link ClusterSwarm} specifies, and later heals them. Faults are numbered and can be
 * skipped individually, which is how a failing run is minimized.
 */
final class FaultInjector {
    private static final long MS = 1_000_000;
    private static final List<Errno> PASSING_ERRORS = List.of(Errno.EMFILE, Errno.ENOSPC, Errno.EDQUOT, Errno.EACCES);
    private static final int FREE_BYTES_MAX = 100_000;

    private final SimEnvironment world;
    private final ClusterSwarm.Faults faults;
    private final ClusterSwarm.Disks disks;
    private final List<SimHost> hosts;
    private final SplittableRandom faultRandom;
    private final Set<Integer> skipped;
    private SplittableRandom random;
    private final List<SimHost> denied = new ArrayList<>();
    private int faultCount;
    private final Map<String, Integer> injected = new TreeMap<>();
    private boolean stopped;
    private boolean suspended;
    private boolean restarting;
    private @Nullable SimHost damaged;

    /** Null in runs that replace no disks. */
    private final @Nullable DiskReplacementFaults diskFaults;

    private final @Nullable FaultyDiskInjector faultyDisk;
    private final @Nullable StoreFaults storeFaults;
    private final @Nullable ZoneFaultInjector zoneFaults;
    private final ControllerDiskFaults quorum;

    FaultInjector(
            SimEnvironment world,
            ClusterSwarm swarm,
            List<SimHost> hosts,
            SplittableRandom random,
            Set<Integer> skipped,
            @Nullable FaultyDiskInjector faultyDisk,
            @Nullable StoreFaults storeFaults,
            @Nullable ZoneFaultInjector zoneFaults) {
        this.zoneFaults = zoneFaults;
        this.storeFaults = storeFaults;
        this.faultyDisk = faultyDisk;
        this.world = world;
        this.faults = swarm.faults();
        this.disks = swarm.disks();
        this.hosts = hosts;
        this.faultRandom = random;
        this.random = random.split();
        this.skipped = skipped;
        this.quorum = new ControllerDiskFaults(world, hosts);
        this.diskFaults = disks.replacements() > 0
                ? new DiskReplacementFaults(world, swarm, hosts, random.split(), quorum, this::count)
                : null;
    }

    /** The number of faults drawn so far, including skipped ones. */
    int faultCount() {
        return faultCount;
    }

    /** The number of injected faults by kind. */
    Map<String, Integer> injected() {
        return injected;
    }

    /** Called after each step of a controller's Raft core. */
    void onRaftStep(int host, RaftCore core) {
        quorum.onRaftStep(host, core);
    }

    void begin() {
        if (faults.faultEveryMs() > 0) {
            next();
        }
        if (diskFaults != null) {
            diskFaults.begin();
        }
        if (storeFaults != null) {
            storeFaults.begin();
        }
    }

    private Scheduler scheduler() {
        return world.scheduler();
    }

    private void next() {
        scheduler().after(faultRandom.nextLong(2 * faults.faultEveryMs() * MS), () -> {
            if (!stopped) {
                // Each fault has its own generator, so that skipping one does not change the others.
                random = faultRandom.split();
                if (!skipped.contains(faultCount++) && !suspended) {
                    injectFault();
                }
                next();
            }
        });
    }

    /** Stops injecting faults and heals all active ones. */
    void end() {
        stopped = true;
        world.note("faults stop");
        heal();
        repair();
        if (storeFaults != null) {
            storeFaults.end();
            injected.putAll(storeFaults.injected());
        }
        recoverHosts();
        if (diskFaults != null) {
            diskFaults.settle();
        }
    }

    /** Heals the network and the hosts, and injects nothing until {@link #resume}. A removed disk returns in its own time. */
    void suspend() {
        if (!suspended) {
            suspended = true;
            world.note("faults pause");
            heal();
            repair();
            recoverHosts();
            if (storeFaults != null) {
                storeFaults.suspend();
            }
        }
    }

    void resume() {
        if (suspended && !stopped && storeFaults != null) {
            storeFaults.begin();
        }
        suspended = false;
    }

    private void recoverHosts() {
        for (SimHost host : hosts) {
            host.resume();
            host.disk().crashAtOperation(-1);
            host.disk().failAtOperation(-1);
            host.brokerDisk().heal();
            host.disk().capacity(Long.MAX_VALUE);
            host.ioNanosMax(host.plannedIoNanosMax());
        }
        List.copyOf(denied).forEach(this::restorePermission);
        hosts.stream().filter(host -> !host.isUp()).forEach(SimHost::start);
        if (!restarting) {
            restartCrashedHosts();
        }
    }

    /**
     * Runs periodically: a controlled shutdown that began earlier may still stop a node, and log directories may have
     * failed.
     */
    private void restartCrashedHosts() {
        restarting = true;
        scheduler().after(500 * MS, () -> {
            restarting = false;
            if (stopped || suspended) {
                hosts.stream().filter(SimHost::hasFailedDirectory).forEach(SimHost::kill);
                hosts.stream().filter(h -> !h.isUp()).forEach(SimHost::start);
                restartCrashedHosts();
            }
        });
    }

    private void heal() {
        world.raftNetwork().heal();
        world.streams().heal();
    }

    private void injectFault() {
        double[] weights = {
            faults.kills(),
            faults.powerCuts(),
            faults.diskCrashes(),
            faults.diskErrors(),
            faults.pauses(),
            faults.cuts(),
            faults.resets(),
            faults.slowDisks(),
            faults.stops(),
            faults.transfers(),
            faults.fullDisks(),
            faults.bitFlips(),
            disks.replacements(),
            disks.ofControllers(),
            faultyDisk == null ? 0 : 1.5,
            storeFaults == null ? 0 : storeFaults.weight(),
            faults.diskErrors(),
            zoneFaults == null ? 0 : 4
        };
        SimHost victim = randomHost();
        int kind = Weights.draw(random, weights);
        switch (kind) {
            case 0 -> onOneOrAll("kill -9", victim, SimHost::kill);
            case 1 -> onOneOrAll("power cut", victim, SimHost::cutPower);
            case 2 -> {
                count("power cut in a file operation");
                victim.disk().crashAtOperation(upcomingOperation(victim));
            }
            case 3 -> {
                count("disk error");
                victim.disk().failAtOperation(upcomingOperation(victim));
            }
            case 4 -> freeze(victim);
            case 5 -> cut(victim);
            case 6 -> {
                SimHost other = randomHost();
                count("connections reset");
                world.note("connections between %d and %d reset".formatted(victim.id(), other.id()));
                world.raftNetwork().reset(victim.id(), other.id());
                world.streams().reset(victim.id(), other.id());
            }
            case 7 -> slow(victim);
            case 8 -> {
                count("controlled shutdown");
                victim.stop();
            }
            case 9 -> transfer();
            case 10 -> fill(victim);
            case 11 -> flipBit(victim);
            case 12, 13 -> moveDisk(kind == 13);
            case 14 -> count(Objects.requireNonNull(faultyDisk).inject(random));
            case 15 -> count(Objects.requireNonNull(storeFaults).inject(victim.id(), random));
            case 16 -> causePassingError(victim);
            case 17 -> injectZoneFault(Objects.requireNonNull(zoneFaults));
            default -> {}
        }
        restartLater();
    }

    private void injectZoneFault(ZoneFaultInjector zones) {
        ZoneFault fault = List.of(ZoneFault.values()).get(random.nextInt(ZoneFault.values().length));
        if (fault != ZoneFault.RACK_LOST || faults.powerCuts() > 0) {
            count(fault.name());
            zones.inject(fault, random);
            healLater();
        }
    }

    private void causePassingError(SimHost victim) {
        Errno error = PASSING_ERRORS.get(random.nextInt(PASSING_ERRORS.size()));
        count(error == Errno.EACCES ? "missing permission" : "passing shortage");
        if (error == Errno.EACCES) {
            denied.add(victim);
            scheduler().after(random.nextLong(5000) * MS, () -> restorePermission(victim));
        }
        world.note("the broker of %d meets %s".formatted(victim.id(), error));
        victim.brokerDisk().fail(error, random.nextInt(50), random.nextBoolean() ? 1 : random.nextInt(100));
    }

    /** A log that could not be opened for a missing permission stays offline until a restart. */
    private void restorePermission(SimHost host) {
        if (denied.remove(host)) {
            host.kill();
            host.start();
        }
    }

    private long upcomingOperation(SimHost victim) {
        return victim.disk().operations() + 1 + random.nextInt(200);
    }

    private void count(String kind) {
        injected.merge(kind, 1, Integer::sum);
    }

    private SimHost randomHost() {
        return hosts.get(random.nextInt(hosts.size()));
    }

    private interface Harm {
        void to(SimHost host);
    }

    /** Applies the fault to one host, or one time in eight to all hosts. */
    private void onOneOrAll(String kind, SimHost victim, Harm fault) {
        if (random.nextInt(8) == 0) {
            count(kind + " of all");
            hosts.forEach(fault::to);
        } else {
            count(kind);
            fault.to(victim);
        }
    }

    /** Schedules a restart of every host that is down, whatever the cause. */
    private void restartLater() {
        for (SimHost host : hosts) {
            scheduler().after(random.nextLong(5000) * MS, () -> {
                if (!stopped) {
                    host.start();
                }
            });
        }
    }

    private void freeze(SimHost victim) {
        if (victim.isUp() && !victim.isPaused()) {
            count("freeze");
            victim.pause();
            scheduler().after(random.nextLong(6000) * MS, victim::resume);
        }
    }

    private void slow(SimHost victim) {
        count("slow disk");
        victim.ioNanosMax(500 * MS);
        scheduler().after(random.nextLong(4000) * MS, () -> victim.ioNanosMax(victim.plannedIoNanosMax()));
    }

    /** Fills the disk almost completely, as another process might, and frees the space some seconds later. */
    private void fill(SimHost victim) {
        count("full disk");
        world.note("the disk of %d is nearly full".formatted(victim.id()));
        victim.disk().capacity(victim.disk().usedBytes() + random.nextInt(FREE_BYTES_MAX));
        scheduler().after(random.nextLong(6000) * MS, () -> {
            world.note("the disk of %d has free space again".formatted(victim.id()));
            victim.disk().capacity(Long.MAX_VALUE);
        });
    }

    /**
     * Corrupts one controller's metadata log while its process is down. It must repair itself from the other
     * controllers; a single controller must refuse to start until the file is restored.
     */
    private void flipBit(SimHost victim) {
        if (damaged != null || !victim.plan().controller()) {
            return;
        }
        if (quorum.isRedundant()) {
            quorum.damage(victim, random).ifPresent(this::count);
            victim.start();
            return;
        }
        victim.kill();
        if (victim.corruptMetadata()) {
            count("bit flip");
            damaged = victim;
            scheduler().after(random.nextLong(4000) * MS, this::repair);
        }
        victim.start();
    }

    private void moveDisk(boolean ofController) {
        if (diskFaults == null) {
            return;
        }
        if (ofController) {
            diskFaults.injectOnController(random);
        } else {
            diskFaults.injectOnBroker(random);
        }
    }

    private void repair() {
        SimHost repaired = damaged;
        damaged = null;
        if (repaired != null) {
            repaired.kill();
            repaired.repairMetadata();
            repaired.start();
        }
    }

    private void cut(SimHost victim) {
        SimHost other = randomHost();
        switch (random.nextInt(4)) {
            case 0 -> {
                count("link cut one way");
                cutLink(victim.id(), other.id());
            }
            case 1 -> {
                count("isolated one way");
                boolean outward = random.nextBoolean();
                for (SimHost peer : hosts) {
                    cutLink(outward ? victim.id() : peer.id(), outward ? peer.id() : victim.id());
                }
            }
            case 2 -> {
                count("isolated");
                isolate(List.of(victim));
            }
            default -> {
                count("partition");
                isolate(List.of(victim, other));
            }
        }
        healLater();
    }

    private void healLater() {
        scheduler().after(random.nextLong(8000) * MS, () -> {
            world.note("network heals");
            heal();
        });
    }

    private void isolate(List<SimHost> some) {
        for (SimHost inside : some) {
            for (SimHost outside : hosts) {
                if (!some.contains(outside)) {
                    cutLink(inside.id(), outside.id());
                    cutLink(outside.id(), inside.id());
                }
            }
        }
    }

    private void cutLink(int from, int to) {
        if (from != to) {
            world.note("link from %d to %d is cut".formatted(from, to));
            world.raftNetwork().cut(from, to);
            world.streams().cut(from, to);
        }
    }

    private void transfer() {
        for (SimHost host : hosts) {
            ControllerCore controller = host.controller();
            if (controller != null && controller.active() && !host.isPaused()) {
                count("controller leadership transfer");
                world.note("controller %d transfers its leadership".formatted(host.id()));
                controller.raft().transferLeadership(() -> {});
                return;
            }
        }
    }
}
