package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordStream;
import java.util.Optional;
import java.util.function.LongToIntFunction;

/** Searches the records of one batch by timestamp, for local and remote logs. May decompress the batch. Stateless. */
public final class BatchTimeLookup {

    private BatchTimeLookup() {}

    /**
     * The first record from {@code startOffset} on whose timestamp is at least {@code timestamp}.
     *
     * @param epochAt gives the leader epoch of an offset, for a batch that has none
     */
    public static Optional<TimestampedOffset> firstReaching(
            RecordBatchView batch, long timestamp, long startOffset, LongToIntFunction epochAt) {
        try (var records = new RecordStream(batch)) {
            while (records.next()) {
                if (records.timestamp() >= timestamp && records.offset() >= startOffset) {
                    return Optional.of(result(records.offset(), records.timestamp(), batch, epochAt));
                }
            }
            return Optional.empty();
        } catch (MalformedRecordException e) {
            // The producer wrote a malformed batch. Return its first offset, so that the consumer misses nothing.
            long offset = Math.max(startOffset, batch.baseOffset());
            return Optional.of(result(offset, batch.maxTimestamp(), batch, epochAt));
        }
    }

    /** The largest timestamp from {@code startOffset} on, or -1. */
    public static long largestFrom(RecordBatchView batch, long startOffset) {
        long largest = BatchFormat.NO_TIMESTAMP;
        try (var records = new RecordStream(batch)) {
            while (records.next()) {
                if (records.offset() >= startOffset) {
                    largest = Math.max(largest, records.timestamp());
                }
            }
            return largest;
        } catch (MalformedRecordException e) {
            return batch.maxTimestamp();
        }
    }

    /** The batch's base offset and maximum timestamp. Reads only the header. */
    public static TimestampedOffset startOf(RecordBatchView batch, LongToIntFunction epochAt) {
        return result(batch.baseOffset(), batch.maxTimestamp(), batch, epochAt);
    }

    private static TimestampedOffset result(
            long offset, long timestamp, RecordBatchView batch, LongToIntFunction epochAt) {
        int epoch = batch.leaderEpoch() >= 0 ? batch.leaderEpoch() : epochAt.applyAsInt(offset);
        return new TimestampedOffset(offset, timestamp, epoch);
    }
}
