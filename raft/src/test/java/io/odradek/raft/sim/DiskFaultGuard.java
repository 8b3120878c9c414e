package io.odradek.raft.sim;

import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.core.Flaw;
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
 * Whose disk may be exchanged or set back to an earlier copy, so that raft can still keep what it
 * promises (see the module's README): never so many at a time that something committed is on no
 * disk, and each only once those who stay know, or hold, what they have to.
 */
final class DiskFaultGuard implements Checker {

    private final RaftSimulation simulation;
    private final VotersAgree committed;

    /** The last life of each node, also while it is down. */
    private final Map<Integer, RaftCore> cores = new HashMap<>();

    /** Nodes that came back with less than they had, and what they must hold to be themselves. */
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

    /** Whether every configured voter counts, on the disk it has now. */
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
        return !behind.containsKey(id) && (bound || (core != null && ignoresDirectoryIds()));
    }

    /** The planted bug by which voters are known by their numbers. */
    private boolean ignoresDirectoryIds() {
        return simulation.bugs().flaws().contains(Flaw.KNOWS_FIXED_VOTERS_BY_ID);
    }

    /** Whether a configured node may lose its disk. */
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

    /** Whether the disk of {@code core}'s node says for good on which directory that voter is. */
    private boolean knows(@Nullable RaftCore core, int voter) {
        if (core == null) {
            return false;
        }
        long durableCommitIndex = Math.min(core.commitIndex(), core.durableIndex());
        return ignoresDirectoryIds()
                ? durableCommitIndex > 20
                : core.votersAt(durableCommitIndex).byId(voter).stream().anyMatch(v -> !Voter.standsForAny(v.directoryId()));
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
     * Whether a node may forget what happened lately: if all others hold what it held, and know its
     * term, in which nobody asks for votes any more. Nobody could notice otherwise. One that may
     * believe again to be the only voter asks nobody.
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
