package io.odradek.raft;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * The configuration of one Raft node.
 *
 * @param nodeId the node's id; a node that is not a voter is an observer
 * @param directoryId the id of {@code directory}, which identifies a voter together with the node id. In a static
 *     quorum {@link RaftStatus.Voter#NO_DIRECTORY} is allowed: the store then generates an id
 * @param quorum static or dynamic
 * @param voters all voters of a static quorum. For a dynamic quorum the initial voters, which apply until the log
 *     or a snapshot has a voter set; empty for a joining node, which is an observer until it is added
 * @param directory holds the log, the vote and the snapshots, and nothing else
 * @param electionTimeoutMs how long followers wait for the leader before an election; also how long a leader
 *     waits for a majority before it steps down
 * @param heartbeatMs the leader's heartbeat interval; at most 1/3 of the election timeout
 */
public record RaftConfig(
        int nodeId,
        UUID directoryId,
        Quorum quorum,
        List<RaftStatus.Voter> voters,
        Path directory,
        long electionTimeoutMs,
        long heartbeatMs,
        Limits limits,
        Snapshots snapshots) {

    /** The maximum payload size. A transport must carry messages of this size plus 1 MiB. */
    public static final int ENTRY_BYTES_MAX = 8 << 20;

    /** Whether the voter set can change. */
    public enum Quorum {
        /** The voters are configured ({@code controller.quorum.voters}), identically on every node. */
        STATIC,
        /** The voters are stored in the log, and changed by {@link Raft#changeVoters} (KIP-853). */
        DYNAMIC
    }

    public RaftConfig {
        voters = List.copyOf(voters);
        if (quorum == Quorum.STATIC && voters.isEmpty()) {
            throw new IllegalArgumentException(
                    "A static quorum needs at least one voter: set controller.quorum.voters.");
        }
        if (quorum == Quorum.DYNAMIC && directoryId.equals(RaftStatus.Voter.NO_DIRECTORY)) {
            throw new IllegalArgumentException(
                    "Node %d has no directory.id, which a dynamic quorum needs to identify voters: format %s."
                            .formatted(nodeId, directory));
        }
        if (voters.stream().map(RaftStatus.Voter::id).distinct().count() != voters.size()) {
            throw new IllegalArgumentException("Duplicate id in the voter list: " + voters);
        }
        if (heartbeatMs < 1 || electionTimeoutMs < 3 * heartbeatMs) {
            throw new IllegalArgumentException(
                    "controller.quorum.election.timeout.ms is %d; it must be at least three heartbeats of %d ms."
                            .formatted(electionTimeoutMs, heartbeatMs));
        }
    }

    /** A static quorum with the defaults, including an election timeout of 1 s. */
    public static RaftConfig of(int nodeId, List<RaftStatus.Voter> voters, Path directory) {
        return of(nodeId, RaftStatus.Voter.NO_DIRECTORY, Quorum.STATIC, voters, directory);
    }

    /** A dynamic quorum, with the same defaults. */
    public static RaftConfig dynamic(
            int nodeId, UUID directoryId, List<RaftStatus.Voter> initialVoters, Path directory) {
        return of(nodeId, directoryId, Quorum.DYNAMIC, initialVoters, directory);
    }

    private static RaftConfig of(
            int nodeId, UUID directoryId, Quorum quorum, List<RaftStatus.Voter> voters, Path directory) {
        return new RaftConfig(
                nodeId, directoryId, quorum, voters, directory, 1000, 150, Limits.DEFAULT, Snapshots.DEFAULT);
    }

    /** Sets the election timeout, and the heartbeat interval to 1/7 of it. */
    public RaftConfig withElectionTimeoutMs(long ms) {
        return with(ms, Math.max(1, ms / 7), limits, snapshots);
    }

    public RaftConfig withLimits(Limits other) {
        return with(electionTimeoutMs, heartbeatMs, other, snapshots);
    }

    public RaftConfig withSnapshots(Snapshots other) {
        return with(electionTimeoutMs, heartbeatMs, limits, other);
    }

    /** The same configuration with another directory id. */
    public RaftConfig withDirectoryId(UUID id) {
        return new RaftConfig(nodeId, id, quorum, voters, directory, electionTimeoutMs, heartbeatMs, limits, snapshots);
    }

    private RaftConfig with(long electionTimeout, long heartbeat, Limits otherLimits, Snapshots otherSnapshots) {
        return new RaftConfig(
                nodeId,
                directoryId,
                quorum,
                voters,
                directory,
                electionTimeout,
                heartbeat,
                otherLimits,
                otherSnapshots);
    }

    /**
     * Size limits for replication, memory and files.
     *
     * @param appendBytes the size of one append request, which always has at least one entry
     * @param inflightAppends unacknowledged append requests per follower
     * @param inflightBytes the same in bytes
     * @param uncommittedBytes uncommitted proposals; above it, new ones get {@code Busy} (backpressure)
     * @param cacheBytes recent entries kept in memory; older ones are read from disk
     * @param segmentBytes the size at which a log segment is rolled
     * @param snapshotChunkBytes the chunk size for snapshot transfer
     * @param observers the maximum number of non-voters that may replicate from this node
     */
    public record Limits(
            int appendBytes,
            int inflightAppends,
            int inflightBytes,
            int uncommittedBytes,
            int cacheBytes,
            int segmentBytes,
            int snapshotChunkBytes,
            int observers) {
        public static final Limits DEFAULT =
                new Limits(1 << 20, 64, 4 << 20, 32 << 20, 8 << 20, 16 << 20, 256 << 10, 1000);

        public Limits withSegmentBytes(int bytes) {
            return new Limits(
                    appendBytes,
                    inflightAppends,
                    inflightBytes,
                    uncommittedBytes,
                    cacheBytes,
                    bytes,
                    snapshotChunkBytes,
                    observers);
        }
    }

    /**
     * When to write a snapshot, and how much log to retain.
     *
     * @param logBytes committed bytes since the last snapshot
     * @param ageMs time since the last snapshot, if anything was committed since
     * @param retainedBytes the minimum log size retained for slightly lagging followers; the log since the
     *     second-newest snapshot is always retained
     */
    public record Snapshots(long logBytes, long ageMs, long retainedBytes) {
        /** An {@code ageMs} that disables time-based snapshots. */
        public static final long NEVER_MS = Long.MAX_VALUE / 1_000_000;

        public static final Snapshots DEFAULT = new Snapshots(20 << 20, 3_600_000, 4 << 20);
    }
}
