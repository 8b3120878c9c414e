package io.odradek.broker.share;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.log.partition.LogSlice;
import io.odradek.wire.api.ErrorCode;
import java.util.List;

/**
 * The records that a member acquired from one partition, or an error.
 *
 * @param slices whole batches, in order, which contain the acquired records and possibly others; the holder must
 *     close them
 * @param acquired with their delivery counts
 * @param unchecked whether the slices may have to be read from disk and had no recent CRC check
 */
public record AcquisitionResult(
        ErrorCode error, List<LogSlice> slices, List<OffsetSpan<Integer>> acquired, boolean unchecked) {
    public static final AcquisitionResult EMPTY = failed(ErrorCode.NONE);

    static AcquisitionResult failed(ErrorCode error) {
        return new AcquisitionResult(error, List.of(), List.of(), false);
    }

    long records() {
        long records = 0;
        for (OffsetSpan<Integer> span : acquired) {
            records += span.size();
        }
        return records;
    }

    int bytes() {
        int bytes = 0;
        for (LogSlice slice : slices) {
            bytes += slice.sizeInBytes();
        }
        return bytes;
    }
}
