package io.odradek.raft.sim;

import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.VoterChange;
import io.odradek.raft.VoterChange.Outcome;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.quorum.Quorums;
import io.odradek.raft.quorum.VoterChanges;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.runtime.RaftNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Adds, removes and moves voters and replaces disks at random, but never so that a majority of a voter set in use is
 * permanently lost, which would be unrecoverable.
 */
final class SimulatedOperator implements Checker {

    private static final long MS = 1_000_000;

    private final RaftSimulation simulation;
    private final VotersAgree committed;
    private final SplittableRandom random;

    /** Every set in any log that was not known to be superseded when it was written. */
    private final Map<Long, Set<VoterSet>> written = new HashMap<>();

    /** Directories that are permanently lost, or corrupt and about to be replaced. */
    private final Set<UUID> lost = new HashSet<>();

    private boolean hadSingleVoter;

    private final List<Voter> joining = new ArrayList<>();

    SimulatedOperator(RaftSimulation simulation, VotersAgree committed, SplittableRandom random) {
        this.simulation = simulation;
        this.committed = committed;
        this.random = random;
    }

    @Override
    public void stepped(int id, RaftCore core, Input input, List<Output> outputs) {
        for (Output output : outputs) {
            if (output instanceof Output.Leads _ && changesAfterElection()) {
                // The moments after an election are the interesting ones.
                simulation.scheduler().after(random.nextLong(20 * MS), this::changeVoters);
            }
            if (output instanceof Output.VotersChanged(VoterSet voters)) {
                hadSingleVoter |= voters.size() == 1;
                written.computeIfAbsent(core.votersIndex(), _ -> new HashSet<>())
                        .add(voters);
            }
        }
    }

    private boolean changesAfterElection() {
        boolean changing = simulation.swarm().faults().voterChanges() > 0;
        return changing && !simulation.isCalm() && random.nextInt(3) == 0;
    }

    // ---- disks

    boolean isLost(Voter voter) {
        return lost.contains(voter.directoryId());
    }

    /** Whether the quorum survives without that disk, however the changes in progress end. */
    boolean mayLose(UUID directory) {
        if (!simulation.swarm().dynamic() || simulation.diskFaultGuard().isBehind()) {
            return false;
        }
        Set<UUID> without = new HashSet<>(lost);
        without.add(directory);
        for (VoterSet set : inUse()) {
            for (Voter joiner : joining) {
                if (set.byId(joiner.id()).isEmpty() && !hasLiveMajority(set.with(joiner), without)) {
                    return false;
                }
            }
            if (!hasLiveMajority(set, without)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the quorum ever consisted of a single voter. */
    boolean everHadSingleVoter() {
        return hadSingleVoter || simulation.initialVoters().size() == 1;
    }

    boolean hasLostDisks() {
        return !lost.isEmpty();
    }

    void lose(UUID directory) {
        lost.add(directory);
    }

    void found(UUID directory) {
        lost.remove(directory);
    }

    private List<VoterSet> inUse() {
        var latest = committed.latest();
        long from = latest == null ? 0 : latest.getKey();
        written.keySet().removeIf(index -> index < from);
        List<VoterSet> sets = new ArrayList<>();
        sets.add(latest == null ? simulation.initialVoters() : latest.getValue());
        written.values().forEach(sets::addAll);
        return sets;
    }

    private static boolean hasLiveMajority(VoterSet set, Set<UUID> without) {
        long alive = set.voters().stream()
                .filter(v -> !without.contains(v.directoryId()))
                .count();
        return alive >= Quorums.majority(set.size());
    }

    // ---- voters

    /** Submits a random voter change to the current leader. */
    void changeVoters() {
        leader((node, raft) -> {
            VoterSet now = new VoterSet(raft.status().voters());
            VoterChange change = draw(now);
            if (VoterChanges.validate(now, change).isPresent()
                    || hasLiveMajority(VoterChanges.apply(now, change), lost)) {
                submit(raft, change);
            }
        });
    }

    /** In the fault-free phase, removes permanently lost voters. Returns whether none remain. */
    boolean repair() {
        if (!simulation.swarm().dynamic()) {
            return true;
        }
        boolean[] clean = {true};
        var latest = committed.latest();
        VoterSet set = latest == null ? simulation.initialVoters() : latest.getValue();
        for (Voter voter : set) {
            if (isLost(voter)) {
                clean[0] = false;
                leader((node, raft) -> submit(raft, new VoterChange.Remove(voter.id(), voter.directoryId())));
            }
        }
        return clean[0];
    }

    private interface Request {
        void make(SimNode node, RaftNode raft);
    }

    private void leader(Request request) {
        for (SimNode node : simulation.nodes()) {
            RaftNode running = node.node;
            if (running != null && running.status().leaderId() == node.id) {
                node.onShard(raft -> request.make(node, raft));
                return;
            }
        }
    }

    private VoterChange draw(VoterSet now) {
        List<SimNode> nodes = simulation.nodes();
        SimNode any = nodes.get(random.nextInt(nodes.size()));
        List<Voter> dead = now.voters().stream().filter(this::isLost).toList();
        if (!dead.isEmpty() && random.nextBoolean()) {
            Voter gone = dead.get(random.nextInt(dead.size()));
            return new VoterChange.Remove(gone.id(), gone.directoryId());
        }
        Voter voter = now.voters().get(random.nextInt(now.size()));
        return switch (random.nextInt(8)) {
            case 0 -> new VoterChange.Update(new Voter(voter.id(), voter.directoryId(), "moved", random.nextInt(9)));
            case 1, 2, 3 -> new VoterChange.Remove(voter.id(), voter.directoryId());
            default -> new VoterChange.Add(any.identity());
        };
    }

    private void submit(RaftNode raft, VoterChange change) {
        if (change instanceof VoterChange.Add(Voter voter)) {
            joining.add(voter);
            simulation.scheduler().after(80_000 * MS, () -> joining.remove(voter));
        }
        boolean[] completed = {false};
        raft.changeVoters(change, outcome -> {
            if (completed[0]) {
                simulation.fail(new Violation("completed twice: " + change));
            }
            completed[0] = true;
            ended(change, outcome);
        });
    }

    private void ended(VoterChange change, Outcome outcome) {
        switch (outcome) {
            case Outcome.Done(long index) -> {
                simulation.count("change: done");
                simulation.done(change, index);
            }
            case Outcome.NotLeader _ -> simulation.count("change: not leader");
            case Outcome.Refused(var reason, var _) -> simulation.count("change: " + reason);
            case Outcome.Unknown() -> simulation.count("change: unknown");
        }
        if (change instanceof VoterChange.Add(Voter voter) && !(outcome instanceof Outcome.Unknown)) {
            joining.remove(voter);
        }
    }
}
