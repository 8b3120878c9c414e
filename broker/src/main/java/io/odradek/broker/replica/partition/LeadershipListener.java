package io.odradek.broker.replica.partition;

/**
 * Hears, on a shard, which of its partitions of a topic this broker leads. For whoever keeps state
 * in such a partition; called in the middle of the replica's own work, so what takes long is to be
 * put off.
 */
public interface LeadershipListener {
    /** This broker leads the partition from now on, in a new leader epoch; its log is open. */
    void onBecomeLeader(LeaderPartition partition);

    /** The high watermark moved on. */
    void onHighWatermark(LeaderPartition partition);

    /** A marker that ends a transaction comes next: what was decided before it must be appended. */
    void beforeMarker(LeaderPartition partition);

    /** The marker is in the log, not committed yet. */
    void afterMarker(LeaderPartition partition, long producerId, boolean commit);

    /** The leadership is over; the partition is not to be used any more. */
    void onResign(LeaderPartition partition);
}
