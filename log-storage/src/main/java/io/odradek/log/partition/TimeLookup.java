package io.odradek.log.partition;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TimestampType;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds offsets by timestamp. Confined to its log. */
final class TimeLookup {

    private final SegmentList segments;
    private final EpochHistory epochs;

    TimeLookup(SegmentList segments, EpochHistory epochs) {
        this.segments = segments;
        this.epochs = epochs;
    }

    /**
     * The first record from {@code startOffset} on whose timestamp is at least {@code timestamp}.
     */
    Optional<TimestampedOffset> firstReaching(long timestamp, long startOffset, int indexIntervalBytes)
            throws IOException {
        for (int i = Math.max(0, segments.floor(startOffset)); i < segments.count(); i++) {
            if (segments.maxTimestamp(i, indexIntervalBytes) < timestamp) {
                continue;
            }
            Segment segment = segments.get(i, indexIntervalBytes);
            HeaderScan headers = segment.headersReaching(timestamp, startOffset);
            while (headers.next()) {
                RecordBatchView batch = headers.header();
                if (batch.maxTimestamp() < timestamp || batch.lastOffset() < startOffset) {
                    continue;
                }
                Optional<TimestampedOffset> found = BatchTimeLookup.firstReaching(
                        segment.readBatch(headers.position()), timestamp, startOffset, epochs::epochAt);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** See {@link PartitionLog#firstAppendedAfter}. */
    Optional<TimestampedOffset> firstAppendedAfter(long timeMs, long from, int indexIntervalBytes) throws IOException {
        for (int i = Math.max(0, segments.floor(from)); i < segments.count(); i++) {
            if (segments.maxTimestamp(i, indexIntervalBytes) <= timeMs) {
                continue;
            }
            HeaderScan headers = segments.get(i, indexIntervalBytes).headersReaching(timeMs + 1, from);
            while (headers.next()) {
                RecordBatchView batch = headers.header();
                if (batch.maxTimestamp() > timeMs && batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
                    return Optional.of(BatchTimeLookup.startOf(batch, epochs::epochAt));
                }
            }
        }
        return Optional.empty();
    }

    /** The first record that has the log's largest timestamp (KIP-734); empty in an empty log. */
    Optional<TimestampedOffset> latestTimestamp(long startOffset, int indexIntervalBytes) throws IOException {
        long largest = BatchFormat.NO_TIMESTAMP;
        for (int i = segments.count() - 1; i >= 0; i--) {
            long ofSegment = segments.maxTimestamp(i, indexIntervalBytes);
            if (ofSegment > largest
                    && segments.baseOffset(i) < startOffset
                    && firstReaching(ofSegment, startOffset, indexIntervalBytes).isEmpty()) {
                ofSegment = largestFrom(segments.get(i, indexIntervalBytes), startOffset);
            }
            largest = Math.max(largest, ofSegment);
        }
        return largest < 0 ? Optional.empty() : firstReaching(largest, startOffset, indexIntervalBytes);
    }

    /** For a segment whose largest timestamp is that of a deleted record. */
    private static long largestFrom(Segment segment, long startOffset) throws IOException {
        long largest = BatchFormat.NO_TIMESTAMP;
        HeaderScan headers = segment.headersFrom(segment.positionOf(startOffset));
        while (headers.next()) {
            if (headers.header().baseOffset() < startOffset) {
                largest = BatchTimeLookup.largestFrom(segment.readBatch(headers.position()), startOffset);
            } else if (headers.header().recordCount() > 0) {
                largest = Math.max(largest, headers.header().maxTimestamp());
            }
        }
        return largest;
    }

    /** Returns the start of each segment, beginning with the one that holds {@code startOffset}. */
    List<TimestampedOffset> segmentStarts(long startOffset, int indexIntervalBytes) throws IOException {
        List<TimestampedOffset> starts = new ArrayList<>();
        for (int i = Math.max(0, segments.floor(startOffset)); i < segments.count(); i++) {
            long offset = Math.max(startOffset, segments.baseOffset(i));
            starts.add(new TimestampedOffset(
                    offset, segments.maxTimestamp(i, indexIntervalBytes), epochs.epochAt(offset)));
        }
        return starts;
    }
}
