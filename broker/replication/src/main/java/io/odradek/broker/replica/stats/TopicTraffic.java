package io.odradek.broker.replica.stats;

import io.odradek.wire.api.ErrorCode;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import org.jspecify.annotations.Nullable;

/** The produce and fetch counters of one topic, or of all topics, on one event loop. Confined to that event loop, except for the bytes sent. */
public final class TopicTraffic {
    private static final AtomicLongFieldUpdater<TopicTraffic> BYTES_OUT =
            AtomicLongFieldUpdater.newUpdater(TopicTraffic.class, "bytesOut");
    private static final AtomicLongFieldUpdater<TopicTraffic> REPLICATION_BYTES_OUT =
            AtomicLongFieldUpdater.newUpdater(TopicTraffic.class, "replicationBytesOut");

    /**
     * A snapshot of the counters.
     *
     * @param messagesIn produced records
     * @param bytesIn bytes of produced batches
     * @param bytesOut bytes sent to consumers
     * @param replicationBytesIn bytes fetched from leaders
     * @param replicationBytesOut bytes sent to followers
     * @param writes attempts to append a batch
     * @param failedWrites those that were rejected
     * @param otherFailedWrites the rejections that Apache Kafka counts as failed: all but those for leadership,
     *     size, checksum or disk errors
     * @param oversizedBytes bytes of batches that were rejected as too large
     * @param fetches partition reads for fetch requests
     * @param failedFetches those in which the log could not be read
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
    private volatile long bytesOut;
    private long replicationBytesIn;
    private volatile long replicationBytesOut;
    private long writes;
    private long failedWrites;
    private long otherFailedWrites;
    private long oversizedBytes;
    private long fetches;
    private long failedFetches;

    /** The number of the topic's partitions on this event loop. */
    int partitions;

    /** Null until one of the topic's batches was validated. */
    @Nullable
    ValidationCounts validation;

    /**
     * @param all the total, which is incremented too
     */
    TopicTraffic(@Nullable TopicTraffic all) {
        this.all = all;
    }

    public void written(long records, int bytes) {
        writes++;
        messagesIn += records;
        bytesIn += bytes;
        if (all != null) {
            all.written(records, bytes);
        }
    }

    public void rejected(ErrorCode reason, int bytes) {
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

    public void fetched() {
        fetches++;
        if (all != null) {
            all.fetched();
        }
    }

    public void fetchFailed() {
        failedFetches++;
        if (all != null) {
            all.fetchFailed();
        }
    }

    /** Called on the fetch session's event loop, because only the session knows which of its reads it sends. */
    public void sentToConsumer(int bytes) {
        BYTES_OUT.addAndGet(this, bytes);
        if (all != null) {
            all.sentToConsumer(bytes);
        }
    }

    /** Likewise called on the fetch session's event loop. */
    public void sentToFollower(int bytes) {
        REPLICATION_BYTES_OUT.addAndGet(this, bytes);
        if (all != null) {
            all.sentToFollower(bytes);
        }
    }

    public void replicatedIn(int bytes) {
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
