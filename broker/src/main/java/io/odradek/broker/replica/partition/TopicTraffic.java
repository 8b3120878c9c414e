package io.odradek.broker.replica.partition;

import io.odradek.wire.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * What went into and out of the partitions of a topic, or of all topics, on one shard. Confined to
 * it.
 */
public final class TopicTraffic {
    /**
     * The sums so far.
     *
     * @param messagesIn records that producers wrote
     * @param bytesIn their batches
     * @param bytesOut batches for consumers
     * @param replicationBytesIn batches fetched from leaders
     * @param replicationBytesOut batches for followers
     * @param writes tries to write a batch
     * @param failedWrites those that were refused
     * @param otherFailedWrites of these, those that Apache Kafka calls failed: not for their leader, size, checksum or disk
     * @param oversizedBytes batches that were refused as too large
     * @param fetches times a partition was read for a fetch
     * @param failedFetches those in which its log could not be read
     */
    public record Totals(
            long messagesIn,
            long bytesIn,
            long bytesOut,
            long replicationBytesIn,
            long replicationBytesOut,
            long writes,
            long failedWrites,
            long otherFailedWrites,
            long oversizedBytes,
            long fetches,
            long failedFetches) {
        public static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

        public Totals plus(Totals other) {
            return new Totals(
                    messagesIn + other.messagesIn,
                    bytesIn + other.bytesIn,
                    bytesOut + other.bytesOut,
                    replicationBytesIn + other.replicationBytesIn,
                    replicationBytesOut + other.replicationBytesOut,
                    writes + other.writes,
                    failedWrites + other.failedWrites,
                    otherFailedWrites + other.otherFailedWrites,
                    oversizedBytes + other.oversizedBytes,
                    fetches + other.fetches,
                    failedFetches + other.failedFetches);
        }
    }

    private final @Nullable TopicTraffic all;
    private long messagesIn;
    private long bytesIn;
    private long bytesOut;
    private long replicationBytesIn;
    private long replicationBytesOut;
    private long writes;
    private long failedWrites;
    private long otherFailedWrites;
    private long oversizedBytes;
    private long fetches;
    private long failedFetches;

    /** How many partitions of the topic are here. */
    int partitions;

    /**
     * @param all what counts this, too
     */
    TopicTraffic(@Nullable TopicTraffic all) {
        this.all = all;
    }

    void written(long records, int bytes) {
        writes++;
        messagesIn += records;
        bytesIn += bytes;
        if (all != null) {
            all.written(records, bytes);
        }
    }

    void rejected(ErrorCode reason, int bytes) {
        writes++;
        failedWrites++;
        switch (reason) {
            case MESSAGE_TOO_LARGE -> oversizedBytes += bytes;
            case NOT_LEADER_OR_FOLLOWER, RECORD_LIST_TOO_LARGE, CORRUPT_MESSAGE, KAFKA_STORAGE_ERROR -> {}
            default -> otherFailedWrites++;
        }
        if (all != null) {
            all.rejected(reason, bytes);
        }
    }

    void fetched() {
        fetches++;
        if (all != null) {
            all.fetched();
        }
    }

    void fetchFailed() {
        failedFetches++;
        if (all != null) {
            all.fetchFailed();
        }
    }

    void read(boolean byFollower, int bytes) {
        if (byFollower) {
            replicationBytesOut += bytes;
        } else {
            bytesOut += bytes;
        }
        if (all != null) {
            all.read(byFollower, bytes);
        }
    }

    void replicatedIn(int bytes) {
        replicationBytesIn += bytes;
        if (all != null) {
            all.replicatedIn(bytes);
        }
    }

    Totals totals() {
        return new Totals(
                messagesIn,
                bytesIn,
                bytesOut,
                replicationBytesIn,
                replicationBytesOut,
                writes,
                failedWrites,
                otherFailedWrites,
                oversizedBytes,
                fetches,
                failedFetches);
    }
}
