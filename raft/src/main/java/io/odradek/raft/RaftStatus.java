package io.odradek.raft;

import java.util.List;
import java.util.UUID;

/**
 * The status of one Raft node, for monitoring and for DescribeQuorum (KIP-595, KIP-836, KIP-853).
 *
 * @param leaderId -1 if unknown
 * @param voters this node's effective voter set: the latest in its log, committed or not
 * @param replicas on the leader, every voter and observer; otherwise empty
 */
public record RaftStatus(
        int nodeId,
        int leaderId,
        int term,
        long commitIndex,
        long lastIndex,
        List<Voter> voters,
        List<Replica> replicas) {

    /**
     * A voter; {@code host:port} is its control-plane (gRPC) address. Node id and directory id together identify it, so
     * a node that lost its disk is a different voter (KIP-853).
     *
     * @param directoryId the id of its metadata directory, or a placeholder until the log records it
     */
    public record Voter(int id, UUID directoryId, String host, int port) {

        /** A wildcard that matches any directory, for a voter that is identified by node id only. */
        public static final UUID NO_DIRECTORY = new UUID(0, 0);

        /** Matches no directory: the voter's disk was replaced, and the new one has not been admitted yet. */
        public static final UUID GONE_DIRECTORY = new UUID(0, 1);

        /**
         * A wildcard that matches any non-blank directory, for a voter of a quorum whose log predates directory ids.
         */
        public static final UUID KEPT_DIRECTORY = new UUID(0, 2);

        /** This voter with another directory id. */
        public Voter on(UUID otherDirectory) {
            return new Voter(id, otherDirectory, host, port);
        }

        /** Whether a node of this id and directory is this voter. */
        public boolean is(int otherId, UUID otherDirectory) {
            return id == otherId && sameDirectory(directoryId, otherDirectory);
        }

        /** Whether the two ids are equal, or either is a wildcard. */
        public static boolean sameDirectory(UUID one, UUID other) {
            return one.equals(other) || standsForAny(one) || standsForAny(other);
        }

        /** Whether this id is a wildcard. */
        public static boolean standsForAny(UUID directory) {
            return directory.equals(NO_DIRECTORY) || directory.equals(KEPT_DIRECTORY);
        }
    }

    /**
     * The replication progress of a voter or observer.
     *
     * @param directoryId {@link Voter#NO_DIRECTORY} while unknown
     * @param matchIndex the last index known to be fsynced on it
     * @param lastFetchMs wall-clock time of its last response; -1 if never
     * @param lastCaughtUpMs wall-clock time when it last had the whole log; -1 if never
     */
    public record Replica(
            int id, UUID directoryId, boolean voter, long matchIndex, long lastFetchMs, long lastCaughtUpMs) {}
}
