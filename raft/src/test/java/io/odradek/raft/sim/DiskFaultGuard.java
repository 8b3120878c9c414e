package io.odradek.raft.sim;

import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.core.Role;
import io.odradek.raft.quorum.VoterSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose disk may be replaced or restored from an older copy without exceeding Raft's guarantees (see the
 * module's README): never so many that a committed entry is on no disk, and each only once the remaining nodes have the
 * entries and bindings that they need.
 */
final class DiskFaultGuard implements Checker {

    private final RaftSimulation simulation;
    private final VotersAgree committed;

    /** The latest incarnation of each node, even while it is down. */
    private final Map<Integer, RaftCore> cores = new HashMap<>();

    /** Nodes that returned with less data than they had, and the index that each must reach to count again. */
    private final Map<Integer, Long> behind = new HashMap<>();

    private final Set<UUID> replacedDirectories = new HashSet<>();
    private long commitIndex;

    DiskFaultGuard(RaftSimulation simulation, VotersAgree committed) {
        this.simulation = simulation;
        this.committed = committed;
    }

    @Override
    public void stepped(int id, RaftCore core, Input input, List<Output> outputs) {
        if (replacedDirectories.contains(core.directoryId())) {
            return;
        }
        cores.put(id, core);
        commitIndex = Math.max(commitIndex, core.commitIndex());
        Long requiredIndex = behind.get(id);
        if (requiredIndex != null && core.commitIndex() >= requiredIndex && core.durableIndex() >= requiredIndex) {
            behind.remove(id);
        }
    }

    boolean isBehind() {
        return !behind.isEmpty();
    }

    /** Whether every static voter counts, with its current disk. */
    boolean allVotersCount() {
        boolean whole = true;
        for (Voter voter : simulation.initialVoters()) {
            whole &= simulation.swarm().dynamic() || counts(voter.id());
        }
        return whole;
    }

    private boolean counts(int id) {
        RaftCore core = cores.get(id);
        Map.@Nullable Entry<Long, VoterSet> latest = committed.latest();
        boolean bound = core != null
                && latest != null
                && latest.getValue().byId(id).stream()
                        .anyMatch(v -> v.directoryId().equals(core.directoryId()));
        return !behind.containsKey(id) && bound;
    }

    /** Whether a node of a static quorum may lose its disk. */
    boolean mayReplace(SimNode victim) {
        VoterSet voters = simulation.initialVoters();
        if (voters.byId(victim.id).isEmpty()) {
            return true;
        }
        int affected = 1;
        for (Voter other : voters) {
            if (other.id() == victim.id) {
                continue;
            }
            if (!counts(other.id())) {
                affected++;
            } else if (!knows(cores.get(other.id()), victim.id)) {
                return false;
            }
        }
        return affected <= voters.size() / 2;
    }

    /** Whether the node of {@code core} has durably committed that voter's directory binding. */
    private boolean knows(@Nullable RaftCore core, int voter) {
        if (core == null) {
            return false;
        }
        long durableCommitIndex = Math.min(core.commitIndex(), core.durableIndex());
        return core.votersAt(durableCommitIndex).byId(voter).stream()
                .anyMatch(v -> !Voter.standsForAny(v.directoryId()));
    }

    /** Whether a majority of the voters stays intact without it. */
    boolean mayCorrupt(SimNode victim) {
        return simulation.initialVoters().size() >= 3 && allVotersCount() && !isBehind() && mayReplace(victim);
    }

    void onCorrupted(SimNode victim) {
        behind.put(victim.id, commitIndex);
    }

    void onReplaced(SimNode victim) {
        RaftCore core = cores.remove(victim.id);
        if (core != null) {
            replacedDirectories.add(core.directoryId());
        }
        behind.put(victim.id, commitIndex);
    }

    /**
     * Whether a node may lose its recent writes: only if all others have its entries and its term, and no election is
     * running in that term. Otherwise the loss would be undetectable. A node that could again consider itself the only
     * voter would consult no other.
     */
    boolean mayRestoreOlder(SimNode victim) {
        RaftCore own = cores.get(victim.id);
        if (own == null
                || !behind.isEmpty()
                || !allVotersCount()
                || simulation.operator().hasLostDisks()
                || simulation.operator().everHadSingleVoter()) {
            return false;
        }
        long last = own.log().lastIndex();
        for (SimNode node : simulation.nodes()) {
            RaftCore core = cores.get(node.id);
            if (node == victim) {
                continue;
            }
            if (core == null
                    || core.term() < own.term()
                    || core.role() == Role.CANDIDATE
                    || core.durableIndex() < last
                    || !core.log().matches(last, own.log().lastTerm())) {
                return false;
            }
        }
        return true;
    }

    void onRestoredOlder(SimNode victim) {
        RaftCore core = cores.get(victim.id);
        behind.put(
                victim.id, Math.max(commitIndex, core == null ? 0 : core.log().lastIndex()));
    }
}
