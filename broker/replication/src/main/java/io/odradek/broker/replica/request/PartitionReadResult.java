package io.odradek.broker.replica.request;

import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.stats.TopicTraffic;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link FetchWatch.ReadRequest}.
 *
 * @param slice null if there is nothing to send; the holder of this result must close it
 * @param nextOffset where the next read starts
 * @param more whether there may be more records after those read
 * @param cold whether the slice may not be in the page cache
 * @param leader the leader as known here; -1 if unknown
 * @param remoteWaitMs 0 unless a remote read is pending or has failed: how long a fetch that has nothing else waits
 */
public record PartitionReadResult(
        ErrorCode error,
        long highWatermark,
        long logStartOffset,
        @Nullable EpochEnd diverging,
        @Nullable LogSlice slice,
        long nextOffset,
        boolean more,
        boolean cold,
        int leader,
        int leaderEpoch,
        Details details,
        int remoteWaitMs) {
    /** The part of a result that depends on who has asked. */
    public sealed interface Details {}

    /**
     * @param lastStableOffset below it every transaction is decided
     * @param aborted the aborted transactions with records in the slice, for read_committed
     * @param preferredReplica the replica to read from instead (KIP-392); -1 for this one
     * @param segmentsBehind whether a later segment has records that it may read
     * @param traffic the topic's counters, for {@link #countAsSent}
     */
    public record ForConsumer(
            long lastStableOffset,
            List<AbortedTransaction> aborted,
            int preferredReplica,
            boolean segmentsBehind,
            @Nullable TopicTraffic traffic)
            implements Details {
        public static final ForConsumer UNKNOWN = new ForConsumer(-1, List.of(), -1, false, null);
    }

    /**
     * @param compactedOffset all replicas have compacted up to it; -1 if unknown
     * @param producerHistoryEndOffset see {@code ProducerHistory}; -1 unless the slice begins below it
     * @param traffic the topic's counters, for {@link #countAsSent}
     */
    public record ForFollower(
            long compactedOffset,
            long producerHistoryEndOffset,
            @Nullable TopicTraffic traffic) implements Details {
        public static final ForFollower UNKNOWN = new ForFollower(-1, -1, null);
    }

    public ForConsumer forConsumer() {
        return details instanceof ForConsumer known ? known : ForConsumer.UNKNOWN;
    }

    public ForFollower forFollower() {
        return details instanceof ForFollower known ? known : ForFollower.UNKNOWN;
    }

    public static PartitionReadResult failed(ErrorCode error, int leader, int leaderEpoch) {
        return new PartitionReadResult(
                error, -1, -1, null, null, -1, false, false, leader, leaderEpoch, ForConsumer.UNKNOWN, 0);
    }

    public PartitionReadResult withRemoteWait(int waitMs) {
        return new PartitionReadResult(
                error,
                highWatermark,
                logStartOffset,
                diverging,
                slice,
                nextOffset,
                true,
                cold,
                leader,
                leaderEpoch,
                details,
                waitMs);
    }

    /** Whether the records are being downloaded. The reader is notified when it should try again. */
    public boolean isLoading() {
        return remoteWaitMs > 0 && error == ErrorCode.NONE;
    }

    /** Whether the records are from the remote log. */
    public boolean isRemote() {
        return slice != null && slice.isInMemory();
    }

    public int sizeInBytes() {
        return slice == null ? 0 : slice.sizeInBytes();
    }

    /** Adds the records to their topic's outgoing bytes. */
    public void countAsSent() {
        @Nullable TopicTraffic toConsumer = forConsumer().traffic;
        @Nullable TopicTraffic toFollower = forFollower().traffic;
        if (toConsumer != null) {
            toConsumer.sentToConsumer(sizeInBytes());
        } else if (toFollower != null) {
            toFollower.sentToFollower(sizeInBytes());
        }
    }

    /**
     * What it counts towards a fetch's minimum bytes. As in Apache Kafka, a backlog counts up to the partition's limit even if whole batches
     * do not fill that, and a consumer that is segments behind never waits.
     */
    public int availableBytes(int partitionBytesMax) {
        if (!more || remoteWaitMs > 0) {
            return sizeInBytes();
        }
        return forConsumer().segmentsBehind ? Integer.MAX_VALUE : Math.max(sizeInBytes(), partitionBytesMax);
    }

    /** Whether a waiting fetch must be completed with this result, regardless of its size. */
    public boolean requiresImmediateResponse() {
        return error != ErrorCode.NONE || diverging != null || forConsumer().preferredReplica >= 0;
    }
}
