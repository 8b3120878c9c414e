package io.odradek.log.partition;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Rebuilds producer state from batch headers. */
final class ProducerReplay {
    private ProducerReplay() {}

    /** Restores the log's producers as of {@code end}; returns the offset of the snapshot it began with, or -1. */
    static long restore(LogState parts, long end, long nowMs) throws IOException {
        long from = parts.snapshots.loadAtMost(end, parts.producers);
        run(parts, parts.producers, from, end, nowMs, _ -> {});
        return from;
    }

    /** Applies the batches of [from, end) to {@code table}; from -1 means the log's start. */
    static void run(
            LogState parts,
            ProducerStateTable table,
            long from,
            long end,
            long nowMs,
            Consumer<AbortedTransaction> aborts)
            throws IOException {
        SegmentList segments = parts.segments;
        for (int i = Math.max(0, segments.floor(from)); i < segments.count() && segments.baseOffset(i) < end; i++) {
            Segment segment = segments.get(i, parts.config.indexIntervalBytes());
            HeaderScan headers = segment.headersFrom(segment.positionOf(from));
            while (headers.next() && headers.header().baseOffset() < end) {
                RecordBatchView batch = headers.header();
                AbortedTransaction aborted =
                        batch.producerId() < 0 ? null : apply(table, batch, marker(segment, headers), nowMs);
                if (aborted != null) {
                    aborts.accept(aborted);
                }
            }
        }
    }

    private static @Nullable TransactionMarker marker(Segment segment, HeaderScan headers) throws IOException {
        return headers.header().isControl()
                ? segment.readMarker(headers.position()).orElse(null)
                : null;
    }

    /** Returns the transaction that the batch aborted, if it did. */
    static @Nullable AbortedTransaction apply(
            ProducerStateTable table, RecordBatchView batch, @Nullable TransactionMarker marker, long nowMs) {
        if (marker != null) {
            return table.updateMarker(batch, marker, nowMs);
        }
        if (!batch.isControl()) {
            table.update(batch, nowMs);
        }
        return null;
    }
}
