package io.odradek.raft.runtime;

import io.odradek.log.shard.Shard;
import io.odradek.raft.Entry;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.StateMachine;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.core.RaftLog;
import io.odradek.raft.quorum.VoterSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Applies committed entries to the state machine in order, a bounded amount per event-loop iteration. Also reports
 * leadership changes at the right point in that order, and takes snapshots. Confined to its event loop.
 */
final class StateMachineApplier {

    private static final int BYTES_PER_ITERATION = 1 << 20;

    /** A confirmed linearizable read that waits until {@code index} is applied. */
    private record WaitingRead(long index, Consumer<Boolean> outcome) {}

    private final StateMachine machine;
    private final RaftCore core;
    private final RaftStoreExecutor storeExecutor;
    private final Shard shard;
    private final RaftConfig config;
    private final SnapshotPolicy policy;
    private final Consumer<Input> step;
    private final List<WaitingRead> reads = new ArrayList<>();

    private long appliedIndex;
    private int appliedTerm;

    /** The next entries are being read from disk. */
    private boolean fetching;

    /** A snapshot is being read from disk. */
    private boolean restoring;

    private int electedTerm = -1;
    private long noOpIndex;
    private boolean leads;

    StateMachineApplier(
            StateMachine machine,
            RaftCore core,
            RaftStoreExecutor storeExecutor,
            Shard shard,
            RaftConfig config,
            Consumer<Input> step) {
        this.machine = machine;
        this.core = core;
        this.storeExecutor = storeExecutor;
        this.shard = shard;
        this.config = config;
        this.policy = new SnapshotPolicy(config.snapshots(), shard.nanoTime());
        this.step = step;
    }

    /** Whether the state machine has been told that it leads {@code term}. */
    boolean leads(int term) {
        return leads && electedTerm == term;
    }

    void elected(int term, long noOp) {
        electedTerm = term;
        noOpIndex = noOp;
    }

    void steppedDown(int term) {
        boolean notified = leads;
        electedTerm = -1;
        leads = false;
        if (notified) {
            machine.leadershipLost(term);
        }
    }

    void read(long index, Consumer<Boolean> outcome) {
        if (appliedIndex >= index) {
            outcome.accept(true);
        } else {
            reads.add(new WaitingRead(index, outcome));
        }
    }

    void rejectReads() {
        List<WaitingRead> refused = List.copyOf(reads);
        reads.clear();
        refused.forEach(read -> read.outcome.accept(false));
    }

    /** Restores the state machine from the newest snapshot on disk. */
    void restore() {
        restoring = true;
        storeExecutor.submit(store -> {
            byte[] state = store.readSnapshot();
            long index = store.snapshotIndex();
            int term = store.snapshotTerm();
            return () -> restored(index, term, state);
        });
    }

    private void restored(long index, int term, byte[] state) {
        restoring = false;
        machine.restore(index, term, state);
        appliedIndex = index;
        appliedTerm = term;
        policy.restored(shard.nanoTime());
        serveReads();
    }

    /** Applies one iteration's share of entries; returns whether more are ready. */
    boolean apply() {
        int bytes = 0;
        while (!busy() && appliedIndex < core.commitIndex()) {
            if (bytes >= BYTES_PER_ITERATION) {
                return true;
            }
            RaftLog log = core.log();
            long next = appliedIndex + 1;
            if (log.cached(next)) {
                for (Entry entry : log.slice(next, core.commitIndex(), BYTES_PER_ITERATION - bytes)) {
                    apply(entry);
                    bytes += entry.weight();
                }
            } else {
                fetch(next);
            }
        }
        snapshotIfDue();
        return false;
    }

    private void apply(Entry entry) {
        if (entry.index() != appliedIndex + 1) {
            throw new IllegalStateException(
                    "Entry %d would be applied after %d: this is a bug.".formatted(entry.index(), appliedIndex));
        }
        appliedIndex = entry.index();
        appliedTerm = entry.term();
        policy.applied(entry.weight());
        switch (entry.kind()) {
            case COMMAND -> machine.apply(entry.index(), entry.term(), entry.payload());
            case NO_OP, VOTERS -> {}
        }
        if (electedTerm != -1 && !leads && appliedIndex >= noOpIndex) {
            leads = true;
            machine.leadershipGained(electedTerm);
        }
        serveReads();
    }

    private void serveReads() {
        if (!reads.isEmpty()) {
            List<WaitingRead> ready =
                    reads.stream().filter(read -> read.index <= appliedIndex).toList();
            reads.removeAll(ready);
            ready.forEach(read -> read.outcome.accept(true));
        }
    }

    private void fetch(long next) {
        fetching = true;
        long commit = core.commitIndex();
        storeExecutor.submit(store -> {
            List<Entry> entries = store.read(next, commit, BYTES_PER_ITERATION);
            return () -> fetched(next, entries);
        });
    }

    private void fetched(long next, List<Entry> entries) {
        fetching = false;
        if (restoring) {
            // A snapshot superseded these entries.
            return;
        }
        if (entries.isEmpty()) {
            throw new IllegalStateException(
                    "Entry %d is committed and not yet applied, but missing from the log: this is a bug."
                            .formatted(next));
        }
        entries.forEach(this::apply);
    }

    private boolean busy() {
        return fetching || restoring;
    }

    private void snapshotIfDue() {
        if (busy() || !policy.isDue(shard.nanoTime())) {
            return;
        }
        policy.began(shard.nanoTime());
        long index = appliedIndex;
        int term = appliedTerm;
        boolean dynamic = config.quorum() == RaftConfig.Quorum.DYNAMIC;
        VoterSet voters = dynamic ? core.votersAt(index) : VoterSet.NONE;
        VoterSet staticVoters = dynamic ? VoterSet.NONE : core.votersAt(index);
        byte[] state = machine.snapshot();
        long retained = config.snapshots().retainedBytes();
        storeExecutor.submit(store -> {
            boolean written = store.writeSnapshot(index, term, voters, staticVoters, state, retained);
            long first = store.firstIndex();
            return () -> snapshotWritten(written, index, term, first);
        });
    }

    private void snapshotWritten(boolean written, long index, int term, long firstIndex) {
        policy.ended();
        if (written) {
            step.accept(new Input.SnapshotTaken(index, term, firstIndex));
        }
    }
}
