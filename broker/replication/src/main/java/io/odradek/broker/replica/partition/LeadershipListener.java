package io.odradek.broker.replica.partition;

/**
 * Notified when this broker gains or loses leadership of a topic's partitions on one event loop. Used by coordinators,
 * which keep their state in such partitions. Callbacks run inside the replica's own operations, so slow work must be
 * deferred.
 */
public interface LeadershipListener {
    /** This broker now leads the partition, in a new leader epoch; its log is open. */
    void onBecomeLeader(LeaderPartition partition);

    /** The high watermark has advanced. */
    void onHighWatermark(LeaderPartition partition);

    /** A transaction marker is about to be written: records that must precede it have to be appended now. */
    void beforeMarker(LeaderPartition partition);

    /** The marker is in the log, but not committed yet. */
    void afterMarker(LeaderPartition partition, long producerId, boolean commit);

    /** Leadership has ended; the partition handle must not be used any more. */
    void onResign(LeaderPartition partition);
}
