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
     * @param copiedIn batches fetched from leaders
     * @param copiedOut batches for followers
     * @param writes tries to write a batch
     * @param failedWrites those that were refused
     * @param faultyWrites of these, those that Apache Kafka calls failed: not for their leader, size, checksum or disk
     * @param oversizedBytes batches that were refused as too large
     * @param fetches times a partition was read for a fetch
     * @param failedFetches those in which its log could not be read
     */
    public record Sums(
            long messagesIn,
            long bytesIn,
            long bytesOut,
            long copiedIn,
            long copiedOut,
            long writes,
            long failedWrites,
            long faultyWrites,
            long oversizedBytes,
            long fetches,
            long failedFetches) {
        public static final Sums NONE = new Sums(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

        public Sums plus(Sums other) {
            return new Sums(
                    messagesIn + other.messagesIn,
                    bytesIn + other.bytesIn,
                    bytesOut + other.bytesOut,
                    copiedIn + other.copiedIn,
                    copiedOut + other.copiedOut,
                    writes + other.writes,
                    failedWrites + other.failedWrites,
                    faultyWrites + other.faultyWrites,
                    oversizedBytes + other.oversizedBytes,
                    fetches + other.fetches,
                    failedFetches + other.failedFetches);
        }
    }

    private final @Nullable TopicTraffic all;
    private long messagesIn;
    private long bytesIn;
    private long bytesOut;
    private long copiedIn;
    private long copiedOut;
    private long writes;
    private long failedWrites;
    private long faultyWrites;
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

    void refused(ErrorCode why, int bytes) {
        writes++;
        failedWrites++;
        switch (why) {
            case MESSAGE_TOO_LARGE -> oversizedBytes += bytes;
            case NOT_LEADER_OR_FOLLOWER, RECORD_LIST_TOO_LARGE, CORRUPT_MESSAGE, KAFKA_STORAGE_ERROR -> {}
            default -> faultyWrites++;
        }
        if (all != null) {
            all.refused(why, bytes);
        }
    }

    void fetched() {
        fetches++;
        if (all != null) {
            all.fetched();
        }
    }

    void unreadable() {
        failedFetches++;
        if (all != null) {
            all.unreadable();
        }
    }

    void read(boolean byFollower, int bytes) {
        if (byFollower) {
            copiedOut += bytes;
        } else {
            bytesOut += bytes;
        }
        if (all != null) {
            all.read(byFollower, bytes);
        }
    }

    void copied(int bytes) {
        copiedIn += bytes;
        if (all != null) {
            all.copied(bytes);
        }
    }

    Sums sums() {
        return new Sums(
                messagesIn,
                bytesIn,
                bytesOut,
                copiedIn,
                copiedOut,
                writes,
                failedWrites,
                faultyWrites,
                oversizedBytes,
                fetches,
                failedFetches);
    }
}
