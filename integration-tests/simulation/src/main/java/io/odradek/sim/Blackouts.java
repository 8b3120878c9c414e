package io.odradek.sim;

import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A site loses power twice. Its hosts do not die at the same instant, and one of them misses the time in between, which is long enough for
 * the others to elect leaders without it. Independent faults rarely produce this sequence. No other fault may be active.
 */
final class Blackouts {
    private static final long MS = 1_000_000;

    private final SimEnvironment world;
    private final List<SimHost> hosts;
    private final SplittableRandom random;
    private final Consumer<SimHost> crash;

    /** @param syncFlush if not, the processes are only killed, because such a cluster does not promise to survive a power cut */
    Blackouts(SimEnvironment world, List<SimHost> hosts, SplittableRandom random, boolean syncFlush) {
        this.world = world;
        this.hosts = new ArrayList<>(hosts);
        this.random = random;
        this.crash = syncFlush ? SimHost::cutPower : SimHost::kill;
    }

    /**
     * Returns with all hosts started.
     *
     * @param advance runs the cluster for some nanoseconds
     */
    void run(LongConsumer advance) {
        advance.accept(random.nextLong(1_000, 3_000) * MS);
        world.note("a blackout begins");
        inAnyOrder(crash, 200, advance);
        List<SimHost> brokers =
                hosts.stream().filter(host -> host.plan().broker()).toList();
        SimHost absent = random.nextBoolean() ? brokers.getLast() : brokers.get(random.nextInt(brokers.size()));
        hosts.stream().filter(host -> !host.equals(absent)).forEach(SimHost::start);
        advance.accept(random.nextLong(12_000, 20_000) * MS);
        world.note("a second blackout begins");
        inAnyOrder(crash, 200, advance);
        inAnyOrder(SimHost::start, random.nextBoolean() ? 200 : 30_000L / hosts.size(), advance);
        advance.accept(random.nextLong(2_000, 5_000) * MS);
    }

    private void inAnyOrder(Consumer<SimHost> action, long pauseMsMax, LongConsumer advance) {
        Collections.shuffle(hosts, random);
        for (SimHost host : hosts) {
            action.accept(host);
            advance.accept(random.nextLong(pauseMsMax) * MS);
        }
    }
}
