package io.odradek.sim;

import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/** Injects faults into the links between two clusters. */
final class MirrorFaults {
    private static final long MS = 1_000_000;

    private final SimEnvironment world;
    private final SplittableRandom random;
    private final MirrorSite first;
    private final MirrorSite second;
    private int generation;

    MirrorFaults(SimEnvironment world, SplittableRandom random, MirrorSite first, MirrorSite second) {
        this.world = world;
        this.random = random;
        this.first = first;
        this.second = second;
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
        if (apart) {
            forEachLink(world.streams()::sever);
        } else {
            world.streams().rejoin();
        }
    }

    private void forEachLink(BiConsumer<Integer, Integer> action) {
        first.ids.forEach(one -> second.ids.forEach(other -> action.accept(one, other)));
    }

    private void cut(int one, int other) {
        world.streams().cut(one, other);
        world.streams().cut(other, one);
    }

    private void next(int run, int pauseMsMax) {
        world.scheduler().after(random.nextInt(pauseMsMax) * MS, () -> {
            if (run == generation) {
                inject();
                next(run, pauseMsMax);
            }
        });
    }

    private void inject() {
        if (random.nextInt(3) == 0) {
            world.note("the connections between the clusters are reset");
            forEachLink(world.streams()::reset);
            return;
        }
        int durationMs = 100 + random.nextInt(random.nextBoolean() ? 500 : 5_000);
        // Some links only, so that partitions fall behind each other.
        world.note("links between the clusters are cut for " + durationMs + " ms");
        forEachLink((one, other) -> {
            if (random.nextInt(3) == 0) {
                cut(one, other);
            }
        });
        world.scheduler().after(durationMs * MS, world.streams()::heal);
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
}
