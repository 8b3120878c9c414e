package io.odradek.sim;

import io.odradek.raft.sim.Scheduler;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.PartitionMover;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.node.HostPlan;
import io.odradek.sim.node.SimHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Measures produce latency during failover, with default broker and client timeouts. One node at a time fails and
 * returns while partitions are reassigned. {@link Simulation} looks for lost records; this looks for stalls. A request
 * that gets no response waits 30 s here, as in production, instead of 1–2 s.
 */
final class OutageSimulation {
    private static final long MS = 1_000_000;
    private static final int NODES = 4;
    private static final int PARTITIONS = 4;
    private static final int NODE_FAILURES = 8;

    /** Apache's client default, for both the request timeout and the produce timeout. */
    private static final int CLIENT_TIMEOUT_MS = 30_000;

    /** Losing the controller and then a leader takes under 4 s, even with a slow network and slow disks. */
    private static final long WAIT_MS_MAX = 6_000;

    private static final long RECOVERY_NANOS_MAX = 100_000 * MS;
    private static final long STEP_NANOS = 10 * MS;
    private static final int OPERATOR = 2001;
    private static final int WRITER = 2002;

    private final long seed;
    private final SplittableRandom random;
    private final FaultFreeWorld world;
    private final EventTrace trace;
    private final List<Integer> ids = IntStream.rangeClosed(1, NODES).boxed().toList();
    private final List<SimPartition> partitions = IntStream.range(0, PARTITIONS)
            .mapToObj(p -> new SimPartition("t", p))
            .toList();
    private final List<SimHost> hosts = new ArrayList<>();
    private final ClientHistory history = new ClientHistory() {
        @Override
        public void unexpected(String client, String what) {
            throw failed("NoSurprises", client + ": " + what);
        }

        @Override
        public void trace(String client, SimPartition at, String what) {
            trace.note(client + ", " + at + ": " + what);
        }
    };

    OutageSimulation(long seed, boolean verbose) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.world = new FaultFreeWorld(random, this::note);
        this.trace = new EventTrace(world.scheduler(), verbose);
        world.streams().delay(50_000, pick(500_000, 5 * MS, 60 * MS));
        long ioNanosMax = pick(MS, 10 * MS, 100 * MS);
        // Some runs mix flush policies, as during a rolling config change.
        boolean changing = random.nextInt(4) == 0;
        String all = policy();
        for (int id : ids) {
            hosts.add(new SimHost(
                    world,
                    new HostPlan(
                            id,
                            "c2ltdWxhdGVkLWNhbG0tMQ",
                            true,
                            id < NODES,
                            ids.subList(0, NODES - 1),
                            Map.of(
                                    "min.insync.replicas",
                                    "2",
                                    "log.flush.policy",
                                    changing ? policy() : all,
                                    "log.journal.bytes",
                                    "262144"),
                            0,
                            ioNanosMax,
                            2,
                            1),
                    random.split()));
        }
    }

    private long pick(long... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String policy() {
        return random.nextInt(4) == 0 ? "page-cache" : "sync";
    }

    private void note(String what) {
        trace.note(what);
    }

    /**
     * Returns the longest produce latency in milliseconds.
     *
     * @throws ClusterFailure if it exceeded the limit, or the cluster did not recover
     */
    long run() {
        hosts.forEach(SimHost::start);
        awaitRecovery();
        boolean[] created = {false};
        new TopicAdmin(client(OPERATOR), history).create("t", PARTITIONS, 3, () -> created[0] = true);
        await("the topic is created", () -> created[0]);
        var producer = new IdempotentProducer(client(WRITER), history, partitions, 5, 10 * MS, CLIENT_TIMEOUT_MS);
        producer.begin();
        for (int loss = 0; loss < NODE_FAILURES; loss++) {
            scheduler().run(random.nextLong(3_000) * MS);
            failNode(hosts.get(random.nextInt(NODES)), WRITER + 1 + loss);
            awaitRecovery();
            check(producer);
        }
        producer.end();
        await("every write is acknowledged", producer::isDone);
        check(producer);
        return producer.longestWaitNanos() / MS;
    }

    private void failNode(SimHost victim, int operator) {
        note("node " + victim.id() + " goes down");
        if (random.nextInt(4) == 0) {
            victim.stop();
        } else {
            victim.kill();
        }
        var mover = new PartitionMover(client(operator), history, partitions, ids, 3, 300);
        if (random.nextInt(3) > 0) {
            mover.begin();
        }
        scheduler().run(random.nextLong(random.nextBoolean() ? 1_000 : 10_000) * MS);
        mover.settle();
        if (victim.isUp()) {
            victim.kill();
        }
        note("node " + victim.id() + " restarts");
        victim.start();
    }

    private void check(IdempotentProducer producer) {
        long ms = producer.longestWaitNanos() / MS;
        if (ms > WAIT_MS_MAX) {
            throw failed("NobodyWaitsLong", "a write waited for %d ms; %s".formatted(ms, producer.pending()));
        }
    }

    private Scheduler scheduler() {
        return world.scheduler();
    }

    private SimClient client(int host) {
        return new SimClient(host, scheduler(), world.streams(), ids, random.split());
    }

    private void awaitRecovery() {
        await("the cluster has recovered", () -> hosts.stream().allMatch(SimHost::isUp) && Convergence.reached(hosts));
    }

    private void await(String what, BooleanSupplier reached) {
        long deadline = scheduler().nowNanos() + RECOVERY_NANOS_MAX;
        while (!reached.getAsBoolean()) {
            if (scheduler().nowNanos() >= deadline) {
                throw failed(
                        "Convergence",
                        "condition not met within %d s: %s; %s"
                                .formatted(
                                        RECOVERY_NANOS_MAX / 1_000_000_000, what, Convergence.describePending(hosts)));
            }
            scheduler().run(STEP_NANOS);
        }
    }

    private ClusterFailure failed(String property, String what) {
        return new ClusterFailure(seed, "--outages --replay", property, what, trace.toString(), null);
    }
}
