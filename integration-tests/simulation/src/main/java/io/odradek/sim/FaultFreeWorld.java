package io.odradek.sim;

import io.odradek.raft.RaftMessage;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.SimNetwork;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimStore;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** A {@link SimEnvironment} with a reliable network, in which the only faults are those that the caller injects. */
final class FaultFreeWorld implements SimEnvironment {
    private final Scheduler scheduler = new Scheduler();
    private final SimNetwork<RaftMessage> raftNetwork;
    private final StreamNetwork streams;
    private final Consumer<String> notes;
    private final BugHooks bugs;
    private final SimStore store = new SimStore(scheduler, new SplittableRandom(1));

    /**
     * @param notes receives the hosts' trace messages
     */
    FaultFreeWorld(SplittableRandom random, Consumer<String> notes) {
        this(random, notes, BugHooks.NONE);
    }

    FaultFreeWorld(SplittableRandom random, Consumer<String> notes, BugHooks bugs) {
        this.bugs = bugs;
        this.raftNetwork = new SimNetwork<>(scheduler, random.split());
        this.streams = new StreamNetwork(scheduler, random.split());
        this.notes = notes;
        raftNetwork.quality(SimNetwork.Quality.PERFECT);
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

    @Override
    public void fail(Throwable problem) {
        throw new IllegalStateException("A node hit a fatal error", problem);
    }

    @Override
    public void note(String what) {
        notes.accept(what);
    }

    @Override
    public void onRaftStep(int host, RaftCore core, Input input, List<Output> outputs) {}
}
