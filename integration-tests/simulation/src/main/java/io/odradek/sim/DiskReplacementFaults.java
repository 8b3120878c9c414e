package io.odradek.sim;

import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Schedules disk replacements on brokers and controllers. On a combined node they may hit one role or both. */
final class DiskReplacementFaults {
    private static final long MS = 1_000_000;

    private final SimEnvironment world;
    private final Consumer<String> count;
    private final List<SimHost> hosts;
    private final DiskBackups backups;
    private final BrokerDiskFaults ofBrokers;
    private final ControllerDiskFaults ofControllers;
    private final boolean together;
    private boolean stopped;

    /**
     * @param count receives the kind of each injected fault
     */
    DiskReplacementFaults(
            SimEnvironment world,
            ClusterSwarm swarm,
            List<SimHost> hosts,
            SplittableRandom random,
            ControllerDiskFaults ofControllers,
            Consumer<String> count) {
        this.world = world;
        this.count = count;
        this.hosts = hosts;
        this.backups = new DiskBackups(world, hosts, swarm.syncFlush(), random.split());
        this.ofBrokers = new BrokerDiskFaults(world, hosts, backups, swarm.syncFlush(), random.split());
        this.ofControllers = ofControllers;
        this.together = swarm.disks().ofControllers() > 0;
    }

    void begin() {
        backups.begin();
    }

    /** Stops the faults and puts removed disks back where they are needed. */
    void settle() {
        stopped = true;
        backups.end();
        ofBrokers.settle();
    }

    /**
     * Removes a broker's disks, and sometimes those of its controller. Sometimes all nodes crash too, and the node that
     * lost most may restart first.
     */
    void injectOnBroker(SplittableRandom rng) {
        boolean allDie = rng.nextInt(3) == 0;
        Optional<BrokerDiskFaults.Injected> injected = ofBrokers.inject(rng, allDie);
        if (injected.isEmpty()) {
            return;
        }
        count.accept(injected.get().description());
        if (together && rng.nextInt(3) == 0) {
            ofControllers.inject(injected.get().host(), backups, rng).ifPresent(count);
        }
        if (allDie) {
            hosts.forEach(SimHost::kill);
        }
    }

    /** Replaces a controller's disk, half of the time while another controller is lagging. */
    void injectOnController(SplittableRandom rng) {

        SimHost victim = hosts.get(rng.nextInt(hosts.size()));
        Optional<SimHost> lagging = ofControllers.lagging(victim);
        if (rng.nextBoolean() && lagging.isPresent() && ofControllers.allCaughtUp()) {
            long ms = 1000 + rng.nextLong(2000);
            after(ms, () -> injectWithLaggingVoter(lagging.get(), victim, rng));
            keepDown(lagging.get(), ms);
        } else {
            ofControllers.inject(victim, backups, rng).ifPresent(count);
        }
    }

    /**
     * The victim loses its disk and all nodes crash. The victim and the lagging controller restart first, and must not
     * form a quorum.
     */
    private void injectWithLaggingVoter(SimHost lagging, SimHost victim, SplittableRandom rng) {
        Optional<String> done = stopped ? Optional.empty() : ofControllers.inject(victim, backups, rng);
        if (done.isPresent()) {
            count.accept(done.get());
            for (SimHost host : hosts) {
                if (host != lagging && host != victim) {
                    keepDown(host, 2000 + rng.nextLong(3000));
                }
            }
            victim.start();
        }
    }

    private void keepDown(SimHost host, long ms) {
        host.kill();
        host.holdForMaintenance(true);
        after(ms, () -> {
            host.holdForMaintenance(false);
            host.start();
        });
    }

    private void after(long ms, Runnable task) {
        world.scheduler().after(ms * MS, task);
    }
}
