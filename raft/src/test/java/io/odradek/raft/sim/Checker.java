package io.odradek.raft.sim;

import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import java.util.List;

/** Checks one safety property across all nodes. Throws {@link Violation} if it does not hold. */
public interface Checker {

    /** A violated property. */
    final class Violation extends RuntimeException {
        public Violation(String what) {
            super(what);
        }
    }

    /** New checkers for all properties that can be verified from the nodes' steps alone. */
    static List<Checker> ofSteps() {
        return List.of(
                new OneLeaderPerTerm(),
                new LogMatching(),
                new LeaderCompleteness(),
                new VotersChangeOneByOne(),
                new VotersAgree(),
                new CommitsByMajority());
    }

    /** Node {@code id} produced {@code outputs} from {@code input}; they have not been performed yet. */
    default void stepped(int id, RaftCore core, Input input, List<Output> outputs) {}

    /** Node {@code id}'s state machine reached {@code index}, with this hash of its history. */
    default void applied(int id, long index, int term, long historyHash) {}

    /** Called after the fault-free phase, when the nodes have had time to converge. */
    default void finished() {}
}
