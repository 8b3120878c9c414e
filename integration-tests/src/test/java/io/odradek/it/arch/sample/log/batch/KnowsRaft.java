package io.odradek.it.arch.sample.log.batch;

import io.odradek.it.arch.sample.raft.core.Vote;

/** Violation: log-storage may not depend on any other module. */
public final class KnowsRaft {
    public void use(Vote vote) {
        vote.cast();
    }
}
