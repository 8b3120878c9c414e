package io.odradek.log.partition;

import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.SharedFile;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Rebuilds producer state from batch headers. */
final class ProducerReplay {
    private ProducerReplay() {}

    /** Restores the log's producers as of {@code end}; returns the offset of the snapshot it began with, or -1. */
    static long restore(LogState parts, long end, long nowMs) throws IOException {
        return restore(parts, parts.producers, end, nowMs);
    }

    /** Within a non-blocking read, has an I/O thread read what {@link #restore} will need. */
    static void prefetch(LogState parts, long end) throws IOException {
        SegmentList segments = parts.segments;
        long from = Math.max(segments.baseOffset(0), parts.snapshots.expectedAtMost(end));
        List<Long> later = parts.snapshots.between(from + 1, end + 1);
        List<SharedFile> files = new ArrayList<>();
        List<HeaderScan> scans = new ArrayList<>();
        for (int i = segments.floor(from); i < segments.count() && segments.baseOffset(i) < end; i++) {
            Segment segment = segments.get(i, parts.config.indexIntervalBytes());
            int position = segment.positionOf(from);
            scans.add(segment.headersFrom(position));
            files.add(segment.log().shared());
        }
        NonBlockingReader.deferOnce(ProducerSnapshotFiles.path(parts.directory, from), files, () -> {
            parts.snapshots.prefetch(from, later);
            for (HeaderScan scan : scans) {
                boolean more = true;
                while (more) {
                    more = scan.next() && scan.header().baseOffset() < end;
                }
            }
        });
    }

    /** See {@link PartitionLog#producersAt}. */
    static ProducerTracker stateAt(LogState parts, long offset, long nowMs) throws IOException {
        Segment segment =
                parts.segments.get(Math.max(0, parts.segments.floor(offset)), parts.config.indexIntervalBytes());
        HeaderScan holding = segment.headersFrom(segment.positionOf(offset));
        long end = holding.next() ? Math.min(offset, holding.header().baseOffset()) : offset;
        var table = new ProducerStateTable();
        restore(parts, table, end, nowMs);
        return new ProducerTracker(table);
    }

    private static long restore(LogState parts, ProducerStateTable table, long end, long nowMs) throws IOException {
        if (parts.segments.count() > 0) {
            parts.snapshots.discover(parts.segments.baseOffset(0));
        }
        long from = parts.snapshots.loadAtMost(end, table);
        run(parts, table, from, end, nowMs, _ -> {});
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
                AbortedTransaction aborted = apply(table, batch, marker(segment, headers), nowMs);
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

    /** For a batch that is in memory with its records. */
    static @Nullable AbortedTransaction apply(ProducerStateTable table, RecordBatchView batch, long nowMs) {
        return apply(
                table, batch, batch.isControl() ? TransactionMarker.find(batch).orElse(null) : null, nowMs);
    }

    /** Returns the transaction that the batch aborted, if it did. */
    static @Nullable AbortedTransaction apply(
            ProducerStateTable table, RecordBatchView batch, @Nullable TransactionMarker marker, long nowMs) {
        if (marker != null && batch.hasProducerId()) {
            return table.updateMarker(batch, marker, nowMs);
        }
        if (!batch.isControl()) {
            table.update(batch, nowMs);
        } else if (ProducerReset.is(batch)) {
            table.reset(batch.baseOffset());
        }
        return null;
    }
}
