package io.odradek.sim.tier;

import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimStore;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The faults of the object store: a steady rate of failed requests, and outages for one node or all. */
public final class StoreFaults {
    private static final long MS = 1_000_000;
    private static final long TIMEOUT_MS = 1_000;
    private static final long LATE_MS_MAX = 1_000;
    private static final long OUTAGE_MS_MAX = 7_000;
    private static final long HEALTHY_LATENCY_MS_MAX = 4;

    private final SimEnvironment world;
    private final SimStore store;
    private final TierPlan plan;
    private boolean ended;

    public StoreFaults(SimEnvironment world, SimStore store, TierPlan plan) {
        this.world = world;
        this.store = store;
        this.plan = plan;
        store.faults().latency(1, plan.latencyMsMax()).timeout(TIMEOUT_MS).maxLate(LATE_MS_MAX);
    }

    /** The weight of {@link #inject} among the other faults. */
    public double weight() {
        return plan.outages();
    }

    public void begin() {
        store.faults().latency(1, plan.latencyMsMax());
        plan.faultRates().forEach(store.faults()::probability);
    }

    /** Starts an outage that ends by itself, and returns its kind. */
    public String inject(int broker, SplittableRandom random) {
        Fault fault = TierPlan.pick(random, List.of(Fault.values()));
        int kind = random.nextInt(5);
        if (kind == 0) {
            store.faults().latency(TIMEOUT_MS / 4, TIMEOUT_MS - 1);
            lasts("the store is slow", random, () -> store.faults().latency(1, plan.latencyMsMax()));
            return "slow store";
        }
        if (kind <= 2) {
            store.outage(broker, fault);
            lasts("the store gives node %d %s".formatted(broker, fault), random, () -> store.outage(broker, null));
            return "store outage for one node";
        }
        if (kind == 3 && !fault.appliesTo(Operation.PUT)) {
            store.faults().throttleReads(key -> key.contains("topics/"));
            lasts(
                    "the store throttles reads of topics",
                    random,
                    () -> store.faults().throttleReads(_ -> false));
            return "throttled prefix";
        }
        store.faults().outage(fault);
        lasts("the store gives all nodes " + fault, random, () -> store.faults().outage(null));
        return "store outage";
    }

    private void lasts(String what, SplittableRandom random, Runnable heal) {
        world.note(what);
        world.scheduler().after(random.nextLong(OUTAGE_MS_MAX) * MS, () -> {
            if (!ended) {
                world.note("it ends that " + what);
                heal.run();
            }
        });
    }

    public void end() {
        ended = true;
        suspend();
    }

    /** The store is healthy until the next {@link #begin}. */
    public void suspend() {
        store.heal();
        store.faults().latency(1, HEALTHY_LATENCY_MS_MAX);
    }

    /** The number of failed requests by fault. */
    public Map<String, Integer> injected() {
        Map<String, Integer> counts = new TreeMap<>();
        for (Fault fault : Fault.values()) {
            counts.put("store request " + fault.name().toLowerCase(Locale.ROOT).replace('_', ' '), (int)
                    store.faults().injected(fault));
        }
        return counts;
    }
}
