package io.odradek.raft.core;

import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.VoterSet;
import java.util.ArrayDeque;
import java.util.List;
import java.util.UUID;

/** A leader's replication state for one follower: its match index and the requests in flight to it. */
final class FollowerProgress {

    enum Mode {
        /** One request at a time, until a success shows where the logs match. */
        PROBE,
        /** Pipelines as many requests as the limits allow. */
        STREAM,
        /** The follower needs entries that the log no longer has. */
        SNAPSHOT
    }

    private record Inflight(long firstIndex, long lastIndex, int bytes) {}

    final int id;

    /** The directory id in its responses; before the first, the expected one. */
    UUID directory;

    Mode mode = Mode.PROBE;

    /** The last index that the follower has fsynced, as confirmed in this term. */
    long matchIndex;

    /** The leader's round when matchIndex last advanced. */
    long matchRound;

    long nextIndex;

    /** The latest round that the follower responded to. */
    long ackedRound;

    /** Rejections of earlier rounds are stale. */
    long probeRound;

    long lastResponseNanos;
    boolean hasResponded;
    long caughtUpNanos;
    boolean caughtUp;

    /** A disk read for this follower is in flight. */
    boolean reading;

    // The snapshot being sent; valid in SNAPSHOT mode.
    long snapshotIndex;
    int snapshotTerm;
    List<Voter> snapshotVoters = List.of();
    long snapshotOffset;
    long snapshotBytes;
    boolean chunkInFlight;
    long chunkSentNanos;

    /** The leader's last index when this follower was admitted. */
    private final long admittedIndex;

    private final ArrayDeque<Inflight> inflight = new ArrayDeque<>();
    private int inflightBytes;

    FollowerProgress(int id, UUID directory, long nextIndex, long nowNanos) {
        this.id = id;
        this.directory = directory;
        this.nextIndex = nextIndex;
        this.admittedIndex = nextIndex - 1;
        this.lastResponseNanos = nowNanos;
    }

    void sent(long lastIndex, int bytes) {
        inflight.add(new Inflight(nextIndex, lastIndex, bytes));
        inflightBytes += bytes;
        nextIndex = lastIndex + 1;
    }

    boolean hasInflightCapacity(int requestsMax, int bytesMax) {
        int bound = mode == Mode.PROBE ? 1 : requestsMax;
        return inflight.size() < bound && (inflight.isEmpty() || inflightBytes < bytesMax);
    }

    /** Whether it has every entry that existed when it was admitted. */
    boolean hasCaughtUpSinceAdmission() {
        return hasResponded && matchIndex >= admittedIndex;
    }

    /** The follower has every entry up to {@code match}. */
    void matched(long match, long round) {
        if (match > matchIndex) {
            matchIndex = match;
            matchRound = round;
        }
        nextIndex = Math.max(nextIndex, matchIndex + 1);
        while (!inflight.isEmpty() && inflight.getFirst().lastIndex <= matchIndex) {
            inflightBytes -= inflight.removeFirst().bytes;
        }
    }

    /**
     * If a later response shows a shorter log than it acknowledged, its disk was replaced, and the earlier
     * acknowledgements no longer count.
     */
    void resetIfLogLost(long hint, long round) {
        if (round > matchRound && hint < matchIndex) {
            matchIndex = 0;
        }
    }

    /** Starts probing at {@code next}; requests in flight count as lost. */
    void probeFrom(long next, long round) {
        mode = Mode.PROBE;
        nextIndex = Math.max(next, matchIndex + 1);
        probeRound = round;
        inflight.clear();
        inflightBytes = 0;
        chunkInFlight = false;
    }

    /** The connection was reset, so requests in flight are lost. */
    void onDisconnected(long round) {
        if (mode != Mode.SNAPSHOT) {
            probeFrom(inflight.isEmpty() ? nextIndex : inflight.getFirst().firstIndex, round);
        }
        chunkInFlight = false;
    }

    void beginSnapshot(long index, int term, VoterSet voters) {
        mode = Mode.SNAPSHOT;
        snapshotIndex = index;
        snapshotTerm = term;
        snapshotVoters = voters.voters();
        snapshotOffset = 0;
        snapshotBytes = -1;
        chunkInFlight = false;
        inflight.clear();
        inflightBytes = 0;
    }
}
