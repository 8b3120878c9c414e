package io.odradek.it.arch.sample.broker.api;

import io.odradek.it.arch.sample.raft.core.Vote;

/** Violation: the broker may not depend on the raft module. */
public final class KnowsRaft {
    public void use(Vote vote) {
        vote.cast();
    }
}
