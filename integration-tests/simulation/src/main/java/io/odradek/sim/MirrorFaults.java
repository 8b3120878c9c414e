package io.odradek.sim;

import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/** Injects faults into two clusters and the link between them. At most one node of each cluster is affected at a time. */
final class MirrorFaults {
    private static final long MS = 1_000_000;

    private final SimEnvironment world;
    private final SplittableRandom random;
    private final List<MirrorSite> sites;
    private final Set<MirrorSite> affected = new HashSet<>();
    private int generation;
    private boolean separated;

    MirrorFaults(SimEnvironment world, SplittableRandom random, MirrorSite first, MirrorSite second) {
        this.world = world;
        this.random = random;
        this.sites = List.of(first, second);
    }

    void begin(int pauseMsMax) {
        next(++generation, pauseMsMax);
    }

    /** The faults in effect end by themselves. */
    void end() {
        generation++;
    }

    /** Cuts or restores every link between the clusters. */
    void separate(boolean apart) {
        world.note(apart ? "the clusters are separated" : "the clusters are connected");
        separated = apart;
        heal();
    }

    private void heal() {
        world.streams().heal();
        world.raftNetwork().heal();
        if (separated) {
            forEachLink(this::cut);
        }
    }

    private void forEachLink(BiConsumer<Integer, Integer> action) {
        sites.getFirst()
                .hosts
                .forEach(one -> sites.getLast().hosts.forEach(other -> action.accept(one.id(), other.id())));
    }

    private void cut(int one, int other) {
        world.streams().cut(one, other);
        world.streams().cut(other, one);
    }

    private void next(int run, int pauseMsMax) {
        after(random.nextInt(pauseMsMax), () -> {
            if (run == generation) {
                inject();
                next(run, pauseMsMax);
            }
        });
    }

    private void inject() {
        MirrorSite site = sites.get(random.nextInt(2));
        SimHost host = site.hosts.get(random.nextInt(3));
        int durationMs = 100 + random.nextInt(random.nextBoolean() ? 500 : 5_000);
        switch (random.nextInt(8)) {
            case 0 -> onNode(site, host, host::kill, false, durationMs);
            case 1 -> onNode(site, host, host::cutPower, false, durationMs);
            case 2 -> onNode(site, host, host::stop, true, durationMs);
            case 3 -> onNode(site, host, host::pause, false, durationMs);
            case 4 -> onNode(site, host, () -> isolate(site, host), false, durationMs);
            case 5 -> {
                world.note("the connections between the clusters are reset");
                forEachLink(world.streams()::reset);
            }
            default -> {
                // Some links only, so that partitions fall behind each other.
                world.note("links between the clusters are cut for " + durationMs + " ms");
                forEachLink((one, other) -> {
                    if (random.nextInt(3) == 0) {
                        cut(one, other);
                    }
                });
                after(durationMs, this::heal);
            }
        }
    }

    /** It still reaches clients and the other cluster. */
    void isolate(MirrorSite site, SimHost host) {
        world.note("node " + host.id() + " is cut off from its cluster");
        for (SimHost other : site.hosts) {
            if (other != host) {
                cut(host.id(), other.id());
                world.raftNetwork().cut(host.id(), other.id());
                world.raftNetwork().cut(other.id(), host.id());
            }
        }
    }

    /** @param stops whether the process must be gone before it starts again; a controlled shutdown may take long */
    private void onNode(MirrorSite site, SimHost host, Runnable fault, boolean stops, int durationMs) {
        if (affected.add(site)) {
            fault.run();
            after(durationMs, () -> {
                heal();
                host.resume();
                if (stops) {
                    host.kill();
                }
                host.start();
                after(500, () -> affected.remove(site));
            });
        }
    }

    private void after(long ms, Runnable task) {
        world.scheduler().after(ms * MS, task);
    }
}
