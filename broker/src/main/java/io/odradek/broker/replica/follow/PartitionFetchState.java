package io.odradek.broker.replica.follow;

import io.odradek.broker.replica.partition.HostedPartition;

/** A partition that is fetched from a leader. Confined to its shard. */
final class PartitionFetchState {
    /** What the next request says of it. */
    enum PendingUpdate {
        NOTHING,
        /** How far log and disk have come; the stream goes on. */
        PROGRESS,
        /** Where the log ends: the leader compares, and starts to send from there. */
        START
    }

    private final HostedPartition partition;
    private final int leaderEpoch;
    private final ReplicaFetchBackoff backoff = new ReplicaFetchBackoff();
    private PendingUpdate pendingUpdate = PendingUpdate.START;
    private long startRequest = Long.MAX_VALUE;
    private boolean paused;
    private boolean throttled;
    private long credit;
    private int bytesMax;

    PartitionFetchState(HostedPartition partition, int leaderEpoch) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
    }

    HostedPartition partition() {
        return partition;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    PendingUpdate pendingUpdate() {
        return pendingUpdate;
    }

    void onUpdateSent(long request) {
        if (pendingUpdate == PendingUpdate.START) {
            startRequest = request;
        }
        pendingUpdate = PendingUpdate.NOTHING;
    }

    /** Whether what {@code request} brings belongs to the stream since the last start. */
    boolean accepts(long request) {
        return !paused && pendingUpdate != PendingUpdate.START && request >= startRequest;
    }

    void markProgress() {
        if (pendingUpdate == PendingUpdate.NOTHING) {
            pendingUpdate = PendingUpdate.PROGRESS;
        }
    }

    void restart() {
        pendingUpdate = PendingUpdate.START;
        startRequest = Long.MAX_VALUE;
    }

    /** Whether it waits for the follower's quota. The leader is not to send any more until then. */
    boolean throttled() {
        return throttled;
    }

    void throttle() {
        throttled = true;
    }

    void unthrottle() {
        throttled = false;
    }

    /** How much of it the leader may send at once. */
    int bytesMax() {
        return bytesMax;
    }

    void bytesMax(int bytes) {
        bytesMax = bytes;
    }

    /** Bytes of the quota that are set apart for it; less than 0 for what it took beyond them. */
    long credit() {
        return credit;
    }

    void credit(long bytes) {
        credit = bytes;
    }

    ReplicaFetchBackoff backoff() {
        return backoff;
    }

    boolean paused() {
        return paused;
    }

    void pause() {
        paused = true;
        restart();
    }

    void resume() {
        paused = false;
    }
}
