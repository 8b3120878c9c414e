package io.odradek.log.model;

import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.TimestampedOffset;
import io.odradek.log.segment.AbortedTransaction;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What clients can ask of a partition: of a local log, or of both tiers. */
interface ReadableLog {

    /** @param aborted empty unless the fetch is {@code read_committed} */
    record Response(LogSlice slice, List<AbortedTransaction> aborted) {}

    /** How a fetch reads. */
    enum Reader {
        FOLLOWER,
        READ_UNCOMMITTED,
        READ_COMMITTED
    }

    long logStartOffset();

    long logEndOffset();

    /** Null if there is nothing to read. */
    @Nullable
    Response fetch(Reader reader, long offset, int maxBytes, long limit) throws IOException;

    Optional<TimestampedOffset> firstAtOrAfter(long timestamp) throws IOException;

    Optional<TimestampedOffset> maxTimestamp() throws IOException;

    int epochAt(long offset);

    /** The offsets from this one to the end may all have been removed by compaction. */
    default long trailingGapFrom() {
        return logEndOffset();
    }

    /** A local log. */
    record Local(PartitionLog log) implements ReadableLog {
        @Override
        public long logStartOffset() {
            return log.logStartOffset();
        }

        @Override
        public long logEndOffset() {
            return log.logEndOffset();
        }

        @Override
        public @Nullable Response fetch(Reader reader, long offset, int maxBytes, long limit) throws IOException {
            var outcome = reader == Reader.FOLLOWER
                    ? log.read(offset, maxBytes, limit, true)
                    : log.readRecords(offset, maxBytes, limit, true);
            return outcome instanceof LogSlice slice
                    ? new Response(
                            slice,
                            reader == Reader.READ_COMMITTED ? log.aborted(offset, slice.nextOffset()) : List.of())
                    : null;
        }

        @Override
        public Optional<TimestampedOffset> firstAtOrAfter(long timestamp) throws IOException {
            return log.firstAtOrAfter(timestamp);
        }

        @Override
        public Optional<TimestampedOffset> maxTimestamp() throws IOException {
            return log.maxTimestamp();
        }

        @Override
        public int epochAt(long offset) {
            return log.epochAt(offset);
        }
    }
}
