package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What came of a {@link FetchWatch.ReadRequest}.
 *
 * @param slice null when there is nothing to send; whoever holds this closes it
 * @param nextOffset where the next read starts
 * @param more whether there may be more records behind what was read
 * @param cold whether the slice may have to come from the disk
 * @param leader the leader as known here, -1 when unknown
 * @param preferredReplica where a consumer should rather read (KIP-392), -1 for here
 * @param lastStableOffset below it every transaction is decided; for a follower, see {@link CompactionProgress}
 * @param aborted transactions with records in the slice, for who reads committed records only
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
        int preferredReplica,
        long lastStableOffset,
        List<AbortedTransaction> aborted) {

    public static PartitionReadResult failed(ErrorCode error, int leader, int leaderEpoch) {
        return new PartitionReadResult(error, -1, -1, null, null, -1, false, false, leader, leaderEpoch, -1, -1, List.of());
    }

    public int sizeInBytes() {
        return slice == null ? 0 : slice.sizeInBytes();
    }

    /** Whether a waiting fetch must be answered with it, however small. */
    public boolean requiresImmediateResponse() {
        return error != ErrorCode.NONE || diverging != null || preferredReplica >= 0;
    }
}
