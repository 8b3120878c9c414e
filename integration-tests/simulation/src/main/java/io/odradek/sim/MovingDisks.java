package io.odradek.sim;

import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.World;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Disks that do not stay where they are: of brokers, of controllers, and of hosts that are both,
 * together or apart.
 */
final class MovingDisks {
    private static final long MS = 1_000_000;

    private final World world;
    private final Consumer<String> count;
    private final List<SimHost> hosts;
    private final Copies copies;
    private final Exchanges ofBrokers;
    private final QuorumDisks ofControllers;
    private final boolean together;
    private boolean calm;

    /**
     * @param count told what was done
     */
    MovingDisks(
            World world,
            ClusterSwarm swarm,
            List<SimHost> hosts,
            SplittableRandom random,
            QuorumDisks ofControllers,
            Consumer<String> count) {
        this.world = world;
        this.count = count;
        this.hosts = hosts;
        this.copies = new Copies(world, hosts, swarm.syncFlush(), random.split());
        this.ofBrokers = new Exchanges(world, hosts, copies, swarm.syncFlush(), random.split());
        this.ofControllers = ofControllers;
        this.together = swarm.disks().ofControllers() > 0;
    }

    void begin() {
        copies.begin();
    }

    /** What was taken out comes back where it is needed. */
    void settle() {
        calm = true;
        copies.end();
        ofBrokers.settle();
    }

    /**
     * Takes a broker's disks; sometimes its controller's, too. Now and then all die with it, and
     * who is back first may be who has lost most.
     */
    void strikeBroker(SplittableRandom drawn) {
        boolean allDie = drawn.nextInt(3) == 0;
        Optional<Exchanges.Struck> struck = ofBrokers.strike(drawn, allDie);
        if (struck.isEmpty()) {
            return;
        }
        count.accept(struck.get().what());
        if (together && drawn.nextInt(3) == 0) {
            ofControllers.strike(struck.get().host(), copies, drawn).ifPresent(count);
        }
        if (allDie) {
            hosts.forEach(SimHost::kill);
        }
    }

    /** Takes a controller's disk; half the time while another one does not know the latest. */
    void strikeController(SplittableRandom drawn) {

        SimHost victim = hosts.get(drawn.nextInt(hosts.size()));
        Optional<SimHost> late = ofControllers.lagging(victim);
        if (drawn.nextBoolean() && late.isPresent() && ofControllers.areWhole()) {
            long ms = 1000 + drawn.nextLong(2000);
            after(ms, () -> strikeBeside(late.get(), victim, drawn));
            keepDown(late.get(), ms);
        } else {
            ofControllers.strike(victim, copies, drawn).ifPresent(count);
        }
    }

    /**
     * The victim loses its disk, and all die. First back are those two, and they must not decide
     * what the cluster is.
     */
    private void strikeBeside(SimHost late, SimHost victim, SplittableRandom drawn) {
        Optional<String> done = calm ? Optional.empty() : ofControllers.strike(victim, copies, drawn);
        if (done.isPresent()) {
            count.accept(done.get());
            for (SimHost host : hosts) {
                if (host != late && host != victim) {
                    keepDown(host, 2000 + drawn.nextLong(3000));
                }
            }
            victim.start();
        }
    }

    private void keepDown(SimHost host, long ms) {
        host.kill();
        host.openCase(true);
        after(ms, () -> {
            host.openCase(false);
            host.start();
        });
    }

    private void after(long ms, Runnable task) {
        world.scheduler().after(ms * MS, task);
    }
}
