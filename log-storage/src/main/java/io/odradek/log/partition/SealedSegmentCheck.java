package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.segment.SegmentLoader;
import io.odradek.log.segment.SegmentTail;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the sealed segments that recovery does not scan, reading a few kilobytes of each. Segments are contiguous
 * even after compaction, so one that does not end where the next begins is truncated or is followed by a missing one.
 * Not thread-safe.
 */
record SealedSegmentCheck(LogState parts, long logStart, long importedTo, long nowMs) {
    private static final Logger LOG = LoggerFactory.getLogger(SealedSegmentCheck.class);

    /**
     * Adds the segment to the log, after those before it.
     *
     * @param next the base offset of the following segment
     * @param indexed whether its offset and time indexes exist
     */
    void add(long base, long next, boolean indexed) throws IOException {
        SegmentChecksums checksums = SegmentChecksums.read(parts.disk, parts.directory, base);
        checksums.verifyFirstBatch(parts.integrity);
        verifyEnd(base, next, checksums);
        boolean abortsMatch = checksums.matchesTransactionIndex();
        parts.segments.addUnopened(
                base,
                !abortsMatch
                        || parts.disk.exists(SegmentFiles.of(parts.directory, base, SegmentFiles.TRANSACTION_INDEX)));
        parts.segments.endOfUnopened(next);
        if (indexed && abortsMatch) {
            return;
        }
        LOG.info("{}: rebuilding the missing or corrupt indexes of segment {}", parts.directory, base);
        SegmentLoader.rebuildIndexes(parts.disk, parts.directory, base, parts.config.indexIntervalBytes());
        parts.segments.trustIndexesOfLast();
        if (!abortsMatch) {
            rebuildTransactionIndex(base, next);
        }
        SegmentChecksums.rewrite(parts.disk, parts.directory, base);
    }

    private void verifyEnd(long base, long next, SegmentChecksums checksums) throws IOException {
        Path path = SegmentFiles.of(parts.directory, base, SegmentFiles.LOG);
        try (DiskFile log = parts.disk.open(path, Disk.Mode.READ_WRITE)) {
            long size = log.size();
            SegmentTail tail = SegmentTail.fromIndex(parts.disk, parts.directory, base, log);
            if (!joins(tail, size, next, checksums)) {
                tail = SegmentTail.from(0, base, log);
            }
            if (joins(tail, size, next, checksums)) {
                if (!checksums.allowsLogSize(size)) {
                    parts.integrity.corrupt(
                            "offsets %d to %d in %s differ from what compaction wrote".formatted(base, next - 1, path));
                }
                new SegmentBoundary(tail.nextOffset(), next).storeIfImported(checksums, importedTo);
                return;
            }
            long from = Math.clamp(tail.nextOffset(), base, next);
            if (from == next) {
                parts.integrity.corrupt("the last batch before offset %d is corrupt in %s".formatted(next, path));
            }
            parts.integrity.hole(
                    Math.max(from, logStart), next, "%s has no batch at position %d".formatted(path, tail.position()));
            removePartialBatch(path, log, tail);
        }
    }

    private boolean joins(SegmentTail tail, long size, long next, SegmentChecksums checksums) {
        return tail.position() == size && new SegmentBoundary(tail.nextOffset(), next).isIntact(checksums, importedTo);
    }

    /** So that the only replica of a partition can still serve the records around the hole. */
    private void removePartialBatch(Path path, DiskFile log, SegmentTail tail) throws IOException {
        int position = (int) tail.position();
        var probe = new CorruptionProbe(log, (int) Math.min(log.size(), Integer.MAX_VALUE), tail.nextOffset());
        if (position < log.size() && probe.endsInside(position) && probe.validBatchAfter(position) < 0) {
            Quarantine.saveTail(parts.disk, path, log, position, nowMs);
            log.truncate(position);
            log.sync();
        }
    }

    private void rebuildTransactionIndex(long base, long next) throws IOException {
        var producers = new ProducerStateTable();
        long from = parts.snapshots.loadAtMost(base, producers);
        ProducerReplay.run(parts, producers, from, base, nowMs, _ -> {});
        Segment segment = parts.segments.get(parts.segments.count() - 1, parts.config.indexIntervalBytes());
        segment.clearAborted();
        ProducerReplay.run(parts, producers, base, next, nowMs, segment::aborted);
        segment.sync();
        parts.disk.syncDirectory(parts.directory);
        parts.segments.closeHandles();
    }
}
