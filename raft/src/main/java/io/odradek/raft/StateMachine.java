package io.odradek.raft;

import java.util.List;

/**
 * The application state that the replicated log drives. All calls are made on the node's event loop, in log order, and
 * must not block.
 */
public interface StateMachine {

    /**
     * Applies a committed command. Called once per command, with increasing indexes; no-ops and voter sets are not
     * delivered.
     */
    void apply(long index, int term, byte[] command);

    /**
     * This node is the leader of {@code term} and has applied everything committed before it, so it may propose from
     * now on.
     */
    void leadershipGained(int term);

    /**
     * This node is no longer the leader of {@code term}. Proposals that have not been applied yet may or may not be
     * applied later.
     */
    void leadershipLost(int term);

    /**
     * The known leader changed; {@code leaderId} is -1 while there is none. A node learns of its own election here
     * first; {@link #leadershipGained} follows once it has applied the entries of earlier terms.
     */
    void leaderChanged(int leaderId, int term);

    /**
     * This node's effective voter set changed: the latest in its log, committed or not. Also called at startup, once
     * the voters are known.
     */
    default void votersChanged(List<RaftStatus.Voter> voters) {}

    /**
     * Delivers the contents of the disk before the node receives any message: the snapshot, if there is one, then the
     * commands after it, which may be uncommitted. Unlike all other calls, it is made on the thread that opens the
     * node.
     *
     * @return whether to deliver the next command too
     */
    default boolean inspect(long index, byte[] content, boolean snapshot) {
        return false;
    }

    /** Serializes the whole state as of the last applied index. */
    byte[] snapshot();

    /** Replaces the state with a snapshot that covers the log up to and including {@code index}. */
    void restore(long index, int term, byte[] snapshot);
}
