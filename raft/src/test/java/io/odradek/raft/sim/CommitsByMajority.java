package io.odradek.raft.sim;

import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.core.Role;
import io.odradek.raft.quorum.Quorums;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an entry which a leader commits is of its own term (Raft §5.4.2) and is fsynced on a majority of its
 * effective voters at that moment, running or not.
 */
final class CommitsByMajority implements Checker {

    private record Identity(int id, UUID directory) {}

    private final Map<Identity, RaftCore> cores = new HashMap<>();
    private final Map<Integer, RaftCore> latest = new HashMap<>();

    @Override
    public void stepped(int id, RaftCore core, Input input, List<Output> outputs) {
        cores.put(new Identity(id, core.directoryId()), core);
        latest.put(id, core);
        if (core.role() == Role.LEADER) {
            for (Output output : outputs) {
                if (output instanceof Output.Committed(long upTo)) {
                    check(id, core, upTo);
                }
            }
        }
    }

    private void check(int id, RaftCore leader, long upTo) {
        int term = leader.log().termAt(upTo);
        if (term != leader.term()) {
            throw new Violation(
                    "leader %d of term %d commits %d of term %d by counting".formatted(id, leader.term(), upTo, term));
        }
        int copies = 0;
        for (Voter voter : leader.voters()) {
            RaftCore core = core(voter);
            copies += core != null && holds(core, upTo, term) ? 1 : 0;
        }
        if (!Quorums.wins(copies, leader.voters().size())) {
            throw new Violation(
                    "leader %d commits %d, which %d of %s hold".formatted(id, upTo, copies, leader.voters()));
        }
    }

    /** The voter's core; looked up by node id if the log has no directory id for it. */
    private @Nullable RaftCore core(Voter voter) {
        return Voter.standsForAny(voter.directoryId())
                ? latest.get(voter.id())
                : cores.get(new Identity(voter.id(), voter.directoryId()));
    }

    private static boolean holds(RaftCore core, long index, int term) {
        boolean entry = core.durableIndex() >= index && core.log().matches(index, term);
        // Acknowledged before the log was lost: the node still votes as if it had the entry.
        boolean lost = core.lostLogEnd().term() == term && core.lostLogEnd().index() >= index;
        return entry || lost || core.snapshotIndex() >= index;
    }
}
