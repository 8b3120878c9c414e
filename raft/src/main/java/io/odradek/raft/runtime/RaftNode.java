package io.odradek.raft.runtime;

import io.odradek.log.io.Disk;
import io.odradek.log.shard.Shard;
import io.odradek.raft.Raft;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus;
import io.odradek.raft.RaftTransport;
import io.odradek.raft.StateMachine;
import io.odradek.raft.VoterChange;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.core.RaftLog;
import io.odradek.raft.core.Role;
import io.odradek.raft.core.VoterHistory;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.store.RaftStore;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running Raft node. Open it, then {@link #start} it. The methods of {@link Raft} are confined to its event loop;
 * {@link #open}, {@link #start} and {@link #close} may be called from any thread.
 *
 * <p>It feeds events to the core and performs the outputs: writes go to the store, messages to the transport, and
 * committed entries to the state machine.
 */
public final class RaftNode implements Raft {

    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    /**
     * The runtime dependencies of a Raft node.
     *
     * @param shard the event loop that runs the node and every call to its state machine
     * @param io runs the node's file operations, one at a time, off the event loop; must not drop any
     * @param random randomizes election timeouts; confined to the event loop from now on
     * @param fatal called once, on the event loop, when the node has stopped after a disk failure or an invariant
     *     violation; the process should halt
     */
    public record Ground(
            Disk disk,
            Shard shard,
            Executor io,
            RaftTransport transport,
            RandomGenerator random,
            Consumer<Throwable> fatal) {}

    private final RaftConfig config;
    private final StateMachine machine;
    private final Ground context;
    private final Shard shard;
    private final NodeTrace trace;
    private final RaftCore core;
    private final RaftStoreExecutor storeExecutor;
    private final DeferredSends sends;
    private final StateMachineApplier applier;
    private final DeadlineTimer timer;
    private final RaftActivityCounter activity = new RaftActivityCounter();

    /** Callbacks to the state machine and to callers, deferred until the core's step has finished. */
    private final ArrayDeque<Runnable> calls = new ArrayDeque<>();

    private final List<Runnable> transferWaiters = new ArrayList<>();
    private final Map<Long, Consumer<Boolean>> reads = new HashMap<>();
    private final Map<Long, Consumer<VoterChange.Outcome>> changes = new HashMap<>();
    private long nextCallId;
    private Proposal proposed = new Proposal.Busy();
    private boolean draining;
    private boolean replicateScheduled;
    private boolean stopped;

    private RaftNode(
            RaftConfig config,
            StateMachine machine,
            Ground context,
            NodeTrace trace,
            RaftStore store,
            RaftLog log,
            VoterHistory voters) {
        this.config = config;
        this.machine = machine;
        this.context = context;
        this.shard = context.shard();
        this.trace = trace;
        this.core = new RaftCore(
                config,
                new RaftCore.Recovered(
                        store.recoveredTerm(),
                        store.recoveredVote(),
                        store.recoveredVoteDirectory(),
                        store.snapshotIndex(),
                        store.snapshotTerm(),
                        log,
                        voters),
                context.random(),
                context.transport().bootstrap(),
                shard.nanoTime());
        core.replacesLog(store.lostLogEnd());
        this.storeExecutor = new RaftStoreExecutor(
                store,
                shard,
                context.io(),
                core::writeSequence,
                sequence -> step(new Input.Synced(sequence)),
                this::guarded,
                this::fail);
        this.sends = new DeferredSends(core, context.transport());
        this.applier = new StateMachineApplier(machine, core, storeExecutor, shard, config, this::step);
        this.timer = new DeadlineTimer(shard, () -> guarded(() -> step(new Input.Tick())));
    }

    /**
     * Recovers the store (blocking) and prepares the node to start.
     *
     * @throws IOException if the directory is unusable; the message names the file, the cause and the fix
     */
    public static RaftNode open(RaftConfig config, StateMachine machine, Ground context) throws IOException {
        return open(config, machine, context, (core, input, outputs, now) -> {});
    }

    /** Opens the node and reports every step to {@code trace}. */
    public static RaftNode open(RaftConfig config, StateMachine machine, Ground context, NodeTrace trace)
            throws IOException {
        RecoveredStore found = RecoveredStore.open(config, machine, context);
        return new RaftNode(found.config(), machine, context, trace, found.store(), found.log(), found.voters());
    }

    /** Restores the state machine from its snapshot, replays the log and joins the quorum. */
    public void start() {
        runOnLoop(() -> {
            if (core.snapshotIndex() > 0) {
                applier.restore();
            }
            context.transport().start(new TransportReceiver());
            context.transport().reach(core.voters().voters());
            machine.votersChanged(core.voters().voters());
        });
    }

    /** Receives transport events on any thread. */
    private final class TransportReceiver implements RaftTransport.Receiver {
        @Override
        public void received(int from, RaftMessage message) {
            input(new Input.Received(from, message));
        }

        @Override
        public void connected(int peer) {
            input(new Input.Connected(peer));
        }

        @Override
        public void disconnected(int peer) {
            input(new Input.Disconnected(peer));
        }

        private void input(Input input) {
            runOnLoop(() -> step(input));
        }
    }

    @Override
    public Proposal propose(int term, byte[] command) {
        if (command.length > RaftConfig.ENTRY_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "A command of %d bytes exceeds the limit of %d: split it into smaller commands."
                            .formatted(command.length, RaftConfig.ENTRY_BYTES_MAX));
        }
        boolean electedNow = core.role() == Role.LEADER && core.term() == term;
        if (stopped) {
            return new Proposal.NotLeader(-1, core.term());
        } else if (electedNow && !applier.leads(term)) {
            return new Proposal.Busy();
        }
        step(new Input.Propose(term, command));
        scheduleReplicate();
        return proposed;
    }

    @Override
    public RaftStatus status() {
        return RaftStatusMapper.of(config, core, shard);
    }

    /** Confined to the event loop. */
    public RaftActivity activity() {
        return activity.totals(core.votedFor());
    }

    @Override
    public void transferLeadership(Runnable done) {
        transfer(new Input.TransferLeadership(), done);
    }

    @Override
    public void transferLeadership(int voter, Runnable done) {
        transfer(new Input.TransferLeadershipTo(voter), done);
    }

    private void transfer(Input request, Runnable done) {
        if (stopped) {
            done.run();
            return;
        }
        transferWaiters.add(done);
        step(request);
        scheduleReplicate();
        // A leader that has stepped down waits for its successor, but for at most one election timeout.
        shard.schedule(() -> guarded(this::endTransfer), config.electionTimeoutMs() * 1_000_000);
    }

    @Override
    public void changeVoters(VoterChange change, Consumer<VoterChange.Outcome> done) {
        if (stopped) {
            done.accept(new VoterChange.Outcome.NotLeader(-1, core.term()));
            return;
        }
        long id = nextCallId++;
        changes.put(id, done);
        step(new Input.ChangeVoters(id, change));
        scheduleReplicate();
    }

    @Override
    public void read(Consumer<Boolean> outcome) {
        if (stopped) {
            outcome.accept(false);
            return;
        }
        long id = nextCallId++;
        reads.put(id, outcome);
        step(new Input.Read(id));
        scheduleReplicate();
    }

    /**
     * Leaves the quorum, lets in-flight writes finish and closes the files; {@code done} runs on the event loop. For a
     * graceful shutdown, call {@link #transferLeadership} first.
     */
    public void close(Runnable done) {
        shard.execute(() -> {
            if (stopped) {
                done.run();
                return;
            }
            stop();
            storeExecutor.close(done);
        });
    }

    // ---- event loop

    /** Runs {@code task} on the event loop, followed by the work that it triggers. */
    private void runOnLoop(Runnable task) {
        shard.execute(() -> guarded(task));
    }

    @SuppressWarnings("CatchingThrowable") // Any unexpected error stops the node, to avoid corruption.
    private void guarded(Runnable task) {
        if (stopped) {
            return;
        }
        try {
            task.run();
            drain();
        } catch (Throwable problem) {
            fail(problem);
        }
    }

    /** Defers replication to the next iteration, so that this iteration's proposals are sent together. */
    private void scheduleReplicate() {
        if (!replicateScheduled) {
            replicateScheduled = true;
            runOnLoop(() -> {
                replicateScheduled = false;
                step(new Input.Replicate());
            });
        }
    }

    private void step(Input input) {
        List<Output> outputs = new ArrayList<>();
        long now = shard.nanoTime();
        core.step(input, now, outputs::add);
        trace.stepped(core, input, outputs, now);
        for (Output output : outputs) {
            activity.count(output, core.role() == Role.LEADER, now);
            perform(output);
        }
    }

    /** Runs deferred callbacks and applies entries until nothing is left for this iteration. */
    private void drain() {
        if (draining) {
            return;
        }
        draining = true;
        boolean more;
        do {
            for (Runnable call = calls.poll(); call != null; call = calls.poll()) {
                call.run();
            }
            more = applier.apply();
        } while (!calls.isEmpty());
        draining = false;
        sends.release();
        storeExecutor.startNextBatch();
        timer.arm(core.nextDeadlineNanos());
        if (more) {
            runOnLoop(() -> {});
        }
    }

    private void perform(Output output) {
        switch (output) {
            case Output.Write write -> storeExecutor.write(write);
            case Output.Send send -> sends.send(send);
            case Output.Committed _ -> {}
            case Output.Proposed(Proposal outcome) -> proposed = outcome;
            case Output.Leads(int term, long noOp) -> {
                LOG.info("Raft node {} became the leader of term {}", config.nodeId(), term);
                calls.add(() -> applier.elected(term, noOp));
            }
            case Output.LeadsNoMore(int term) -> {
                LOG.info("Raft node {} is no longer the leader of term {}", config.nodeId(), term);
                calls.add(() -> applier.steppedDown(term));
            }
            case Output.LeaderChanged(int leader, int term) -> {
                LOG.info("Raft node {}: the leader of term {} is {}", config.nodeId(), term, leader);
                calls.add(() -> machine.leaderChanged(leader, term));
                if (leader != -1) {
                    endTransfer();
                }
            }
            case Output.TransferAbandoned() -> endTransfer();
            case Output.ReadConfirmed(long id, long index) -> calls.add(() -> applier.read(index, takeRead(id)));
            case Output.ReadRefused(long id) -> calls.add(() -> takeRead(id).accept(false));
            case Output.VotersChanged(VoterSet voters) -> {
                LOG.info("Raft node {}: the voters are {}", config.nodeId(), voters.voters());
                calls.add(() -> machine.votersChanged(voters.voters()));
            }
            case Output.DiskExchanged replaced -> report(replaced);
            case Output.Reach(List<RaftStatus.Voter> voters) ->
                context.transport().reach(voters);
            case Output.VotersChangeEnded(long id, VoterChange.Outcome outcome) ->
                calls.add(() -> endChange(id, outcome));
            case Output.Restore _ -> applier.restore();
            case Output.ReadLog read ->
                storeExecutor.submit(StoreJobs.readLog(read, core.log().lastIndex(), this::step));
            case Output.ReadSnapshot read -> storeExecutor.submit(StoreJobs.readSnapshot(read, this::step));
            case Output.BeginSnapshot _ -> storeExecutor.submit(StoreJobs.beginSnapshot());
            case Output.WriteSnapshot write -> storeExecutor.submit(StoreJobs.writeSnapshot(write));
            case Output.FinishSnapshot finish -> storeExecutor.submit(StoreJobs.finishSnapshot(finish, this::step));
        }
    }

    private void report(Output.DiskExchanged replaced) {
        boolean own = replaced.id() == config.nodeId();
        UUID known = replaced.known();
        String description;
        if (known.equals(RaftStatus.Voter.KEPT_DIRECTORY)) {
            description = "has a blank disk, but its quorum is not new";
        } else if (known.equals(RaftStatus.Voter.GONE_DIRECTORY)) {
            description = "is on a new disk (directory %s)".formatted(replaced.found());
        } else {
            description = "is on another disk than before (directory %s, not %s)".formatted(replaced.found(), known);
        }
        LOG.warn(
                "Raft node {}: {} {}. It has no vote until a leader has brought it up to date{}",
                config.nodeId(),
                own ? "this voter" : "voter " + replaced.id(),
                description,
                own ? "; if there is no leader, start the other controllers." : ".");
    }

    private Consumer<Boolean> takeRead(long id) {
        Consumer<Boolean> outcome = reads.remove(id);
        return outcome == null ? ignored -> {} : outcome;
    }

    private void endChange(long id, VoterChange.Outcome outcome) {
        Consumer<VoterChange.Outcome> done = changes.remove(id);
        if (done != null) {
            done.accept(outcome);
        }
    }

    private void endTransfer() {
        calls.addAll(transferWaiters);
        transferWaiters.clear();
    }

    private void stop() {
        stopped = true;
        timer.cancel();
        applier.rejectReads();
        List<Consumer<Boolean>> refused = List.copyOf(reads.values());
        reads.clear();
        refused.forEach(read -> read.accept(false));
        List<Consumer<VoterChange.Outcome>> unknown = List.copyOf(changes.values());
        changes.clear();
        unknown.forEach(change -> change.accept(new VoterChange.Outcome.Unknown()));
        List<Runnable> waiters = List.copyOf(transferWaiters);
        transferWaiters.clear();
        waiters.forEach(Runnable::run);
    }

    private void fail(Throwable problem) {
        if (stopped) {
            return;
        }
        LOG.error("Raft node {} stopped after a fatal error: {}", config.nodeId(), problem.getMessage(), problem);
        stop();
        storeExecutor.close(() -> {});
        context.fatal().accept(problem);
    }
}
