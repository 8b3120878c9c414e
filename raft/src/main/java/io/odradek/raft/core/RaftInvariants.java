package io.odradek.raft.core;

import io.odradek.log.io.Invariants;

/** Raft invariant checks, always enabled. A violation is a bug, and the node halts rather than corrupt its log. */
final class RaftInvariants {

    private RaftInvariants() {}

    static void check(boolean holds, String invariant, long first, long second) {
        if (!holds) {
            throw Invariants.violated(new IllegalStateException(
                    "Raft invariant violated: %s (%d, %d). This is a bug; the node stops to protect its log."
                            .formatted(invariant, first, second)));
        }
    }
}
