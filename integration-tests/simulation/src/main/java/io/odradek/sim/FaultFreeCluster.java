package io.odradek.sim;

import io.odradek.raft.sim.Scheduler;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.node.HostPlan;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster of any number of brokers and three controllers, with default configs and no faults. It measures
 * the cost of clusters that are too large to run on one machine.
 */
public final class FaultFreeCluster {
    private static final long MS = 1_000_000;
    private static final long STEP_NANOS = 10 * MS;
    private static final long TIMEOUT_NANOS = 600_000 * MS;
    private static final List<Integer> CONTROLLERS = List.of(1001, 1002, 1003);
    private static final int CLIENT = 2001;
    private static final int SHARDS = 2;

    private final SplittableRandom random = new SplittableRandom(1);
    private final FaultFreeWorld world = new FaultFreeWorld(random, _ -> {});
    private final Scheduler scheduler = world.scheduler();
    private final StreamNetwork streams = world.streams();
    private final List<SimHost> hosts = new ArrayList<>();
    private final SimClient client;

    /** Returns once all brokers are unfenced. */
    public FaultFreeCluster(int brokers) {
        List<Integer> ids = IntStream.rangeClosed(1, brokers).boxed().toList();
        CONTROLLERS.forEach(id -> hosts.add(host(id, false)));
        ids.forEach(id -> hosts.add(host(id, true)));
        client = new SimClient(CLIENT, scheduler, streams, ids, random.split());
        hosts.forEach(SimHost::start);
        await("all brokers are unfenced", this::allUnfenced);
    }

    private SimHost host(int id, boolean broker) {
        var plan = new HostPlan(
                id,
                "c2ltdWxhdGVkLWNhbG0tMQ",
                broker,
                !broker,
                CONTROLLERS,
                Map.of("log.flush.policy", "page-cache"),
                0,
                MS,
                SHARDS,
                1);
        return new SimHost(world, plan, random.split());
    }

    private boolean allUnfenced() {
        return hosts.stream()
                        .map(SimHost::broker)
                        .filter(broker -> broker != null && broker.unfenced().isDone())
                        .count()
                == hosts.size() - CONTROLLERS.size();
    }

    /** Returns once all replicas are in sync. */
    public void createTopic(String name, int partitions, int replicas) {
        boolean[] created = {false};
        new TopicAdmin(client, new ClientHistory() {}).create(name, partitions, replicas, () -> created[0] = true);
        await(name + " is created", () -> created[0] && Convergence.reached(hosts));
    }

    /**
     * Sends a request to a broker and returns the response.
     *
     * @throws IllegalStateException if no response arrives
     */
    public Response call(int broker, Request request, int version) {
        var response = new AtomicReference<@Nullable Response>();
        client.call(broker, request, version, response::set, why -> world.fail(new IllegalStateException(why)));
        while (response.get() == null) {
            scheduler.run(MS);
        }
        return response.get();
    }

    /** Advances virtual time. */
    public void run(long nanos) {
        scheduler.run(nanos);
    }

    /** The number of inter-broker, controller and client messages delivered so far. */
    public long messages() {
        return streams.delivered();
    }

    private void await(String what, BooleanSupplier reached) {
        long deadline = scheduler.nowNanos() + TIMEOUT_NANOS;
        while (!reached.getAsBoolean()) {
            if (scheduler.nowNanos() > deadline) {
                throw new IllegalStateException("Condition not met within 10 minutes: " + what);
            }
            scheduler.run(STEP_NANOS);
        }
    }
}
