package io.odradek.raft.runtime;

import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import java.util.List;

/** Observes every step of a node's Raft core, for the simulator's checkers and for debugging. */
public interface NodeTrace {

    /** {@code core} produced {@code outputs} from {@code input}; none of them has been performed yet. */
    void stepped(RaftCore core, Input input, List<Output> outputs, long nowNanos);
}
