package io.odradek.raft;

import java.util.List;
import java.util.Set;

/**
 * Carries messages between Raft nodes: gRPC in production, a simulated network in tests. It may lose, duplicate and
 * reorder messages; ordered, reliable delivery only improves performance.
 */
public interface RaftTransport {

    /** Starts delivering to {@code receiver}. Called once, before the first {@link #send}. */
    void start(Receiver receiver);

    /**
     * Sends {@code message} to node {@code to}, or drops it if there is no connection or the queue is full. Called on
     * the node's event loop; does not block.
     */
    void send(int to, RaftMessage message);

    /**
     * Sets the peers that the node may send to, and their addresses, in addition to any peer that contacts it first:
     * the effective voters, a joining voter, and the voters of a leader hint. Called on the node's event loop whenever
     * the list changes, before anything is sent to them. A peer that is no longer listed may still be sent to for a
     * while, but need not be kept connected.
     */
    default void reach(List<RaftStatus.Voter> voters) {}

    /**
     * The peers through which a node without known voters discovers the leader
     * ({@code controller.quorum.bootstrap.servers}). The transport chooses their ids, negative where it knows only an
     * address; they respond under their real ids. The requester's address may be unknown to them, so the transport must
     * route the response back by the request's connection.
     */
    default Set<Integer> bootstrap() {
        return Set.of();
    }

    /** Receives a node's messages and connection events. Thread-safe. */
    interface Receiver {

        /** {@code message} came from node {@code from}. */
        void received(int from, RaftMessage message);

        /** The connection to {@code peer} was established or re-established. */
        void connected(int peer);

        /**
         * The connection to or from {@code peer} was reset. If it was the leader, its followers start a pre-vote
         * immediately instead of waiting for the election timeout. Reporting twice, once per direction, is better than
         * reporting too early: a later message from the peer clears the suspicion.
         */
        void disconnected(int peer);
    }
}
