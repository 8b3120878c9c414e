package io.odradek.sim;

import io.odradek.controller.image.ClusterImage;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.SimNetwork;
import io.odradek.sim.check.AcknowledgedIsKept;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.MixedWorkload;
import io.odradek.sim.mixed.client.MixedPlan;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimStore;
import io.odradek.sim.tier.TierPlan;
import io.odradek.sim.tier.TierWorkload;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A {@link SimEnvironment} with the checkers of a {@link Simulation}, in which time advances only when a script says so. */
final class CheckedWorld implements SimEnvironment, ClientHistory {
    static final long MS = 1_000_000;
    static final long POLL_MS = 20;
    private static final long DEADLINE_MS = 30_000;

    final SplittableRandom random;
    final List<SimHost> hosts = new ArrayList<>();
    final MixedWorkload mixed;
    private final Scheduler scheduler = new Scheduler();
    private final EventTrace trace = new EventTrace(scheduler, false);
    private final List<ClusterChecker> checkers = new ArrayList<>(Simulation.generalCheckers());
    private final SimNetwork<RaftMessage> raftNetwork;
    private final StreamNetwork streams;
    private final SimStore store;
    private final BugHooks bugs;
    private @Nullable TierWorkload tiering;
    private @Nullable RuntimeException failure;

    CheckedWorld(long seed, BugHooks bugs, MixedPlan mixedPlan) {
        this.bugs = bugs;
        this.random = new SplittableRandom(seed);
        this.raftNetwork = new SimNetwork<>(scheduler, random.split());
        this.streams = new StreamNetwork(scheduler, random.split());
        this.store = new SimStore(scheduler, random.split());
        this.mixed = new MixedWorkload(mixedPlan, scheduler, 0);
        checkers.addAll(List.of(new AcknowledgedIsKept(), mixed));
        raftNetwork.quality(SimNetwork.Quality.PERFECT);
    }

    /** Adds the checkers of tiered storage, for nodes with these configs. */
    void checkTiering(Map<String, String> configs, List<SimPartition> plainPartitions) {
        var plan = new TierPlan(configs, 2, Map.of(), 0, false, List.of(), 0);
        tiering = new TierWorkload(this, store, plan, hosts, mixed, plainPartitions, 0);
        checkers.add(tiering);
    }

    long nowMs() {
        return scheduler.nowNanos() / MS;
    }

    /** Throws the first violation, or the first fatal error of a node. */
    void run(long ms) {
        for (long i = 0; i < ms; i++) {
            scheduler.run(MS);
            if (failure != null) {
                throw failure;
            }
            if (nowMs() % POLL_MS == 0) {
                observe(checker -> checker.poll(hosts));
            }
        }
    }

    /** Tests the condition every millisecond. */
    void await(String what, BooleanSupplier reached) {
        for (long waited = 0; !reached.getAsBoolean(); waited++) {
            if (waited == DEADLINE_MS) {
                throw new Violation(
                        Convergence.class,
                        "condition not met: %s; %s".formatted(what, Convergence.describePending(hosts)));
            }
            run(1);
        }
        note(what);
    }

    /** Runs the checks that end a simulation. */
    void finish() {
        run(POLL_MS + 1);
        checkers.forEach(checker -> checker.finished(hosts));
    }

    String recentEvents() {
        return trace.toString();
    }

    /** A violation is not thrown into a node, which would handle it as its own failure. */
    private void observe(Consumer<ClusterChecker> check) {
        try {
            checkers.forEach(check);
        } catch (Violation violation) {
            fail(violation);
        }
    }

    @Override
    public void fail(Throwable problem) {
        if (failure == null) {
            failure = problem instanceof Violation violation ? violation : new IllegalStateException(problem);
        }
    }

    @Override
    public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
        observe(checker -> checker.acknowledged(at, first, count, offset));
    }

    @Override
    public void read(SimPartition at, long offset, RecordId record) {
        observe(checker -> checker.read(at, offset, record));
    }

    @Override
    public void unexpected(String client, String what) {
        observe(checker -> checker.unexpected(client, what));
    }

    @Override
    public void onRaftStep(int host, RaftCore core, Input input, List<Output> outputs) {
        observe(checker -> checker.onRaftStep(host, core, input, outputs));
    }

    @Override
    public void onForwardResponse(int host, ForwardRequest request, ForwardResponse response) {
        observe(checker -> checker.onForwardResponse(host, request, response));
    }

    @Override
    public void onTieringRequest(AlterTieringRequest request) {
        if (tiering != null) {
            tiering.onRequest(request);
        }
    }

    @Override
    public void metadataApplied(int host, ClusterImage image) {
        mixed.metadataApplied(host, image);
        observe(checker -> checker.metadataApplied(image));
    }

    @Override
    public void note(String event) {
        trace.note(event);
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public SimNetwork<RaftMessage> raftNetwork() {
        return raftNetwork;
    }

    @Override
    public StreamNetwork streams() {
        return streams;
    }

    @Override
    public SimStore store() {
        return store;
    }

    @Override
    public BugHooks bugs() {
        return bugs;
    }
}
