package io.odradek.log.partition;

import io.odradek.log.io.Fsync;
import io.odradek.log.segment.Segment;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Decides when a log's active segment is too large or too old, and rolls a new one. Confined to its log.
 *
 * <p>Segment files are never recycled, although overwriting cached pages costs less CPU than writing a new file:
 * expired segments are rarely cached, a fetch may still be sending their pages, and deleted records would stay on disk.
 */
final class SegmentRoller {

    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    private final LogState parts;
    private long activeSinceMs;

    SegmentRoller(LogState parts, long nowMs) {
        this.parts = parts;
        this.activeSinceMs = nowMs;
    }

    long activeSinceMs() {
        return activeSinceMs;
    }

    /** Starts a new segment if the active one cannot take these batches, of which the first has the given offsets. */
    void rollIfDue(int bytes, long baseOffset, long lastOffset, long maxTimestamp, long nowMs) throws IOException {
        Segment active = parts.segments.active();
        if (lastOffset - active.nextOffset() > Integer.MAX_VALUE) {
            rollOverGap(baseOffset, nowMs);
        } else if (!active.canHold(lastOffset) || isFullOrOld(active, bytes, maxTimestamp, nowMs)) {
            roll(nowMs);
        }
    }

    private boolean isFullOrOld(Segment active, int bytes, long maxTimestamp, long nowMs) throws IOException {
        if (active.sizeInBytes() == 0) {
            return false;
        }
        if ((long) active.sizeInBytes() + bytes > parts.config.segmentBytes()
                || active.hasFullIndex(parts.config.indexBytes())) {
            return true;
        }
        long first = active.firstTimestamp();
        long age = first >= 0 && maxTimestamp >= 0 ? maxTimestamp - first : nowMs - activeSinceMs;
        return age > parts.config.segmentMs() - jitterMs(active);
    }

    /**
     * Starts a segment above the log's end, after a gap that no segment can span. Only Apache Kafka's compaction leaves one.
     * Recovery cannot tell it from lost records, so all that precede it must be durable first.
     */
    private void rollOverGap(long base, long nowMs) throws IOException {
        Segment old = parts.segments.active();
        parts.truncation.makeDurable(old);
        for (int i = Math.max(0, parts.segments.floor(parts.offsets.flushed() - 1)); i < parts.segments.count(); i++) {
            Path segment = SegmentFiles.of(parts.directory, parts.segments.baseOffset(i), SegmentFiles.LOG);
            parts.writes.submit(() -> Fsync.byPath(parts.disk, segment));
        }
        old.sealIndexes();
        storeBoundaries(base);
        parts.disk.syncInOrder();
        parts.store(ReplicaFact.IMPORTED_TO, base);
        parts.disk.syncInOrder();
        startSegment(old, base, nowMs);
        var _ = OptionalWrites.tryWrite(() -> writeSnapshot(base));
    }

    /** Of the segments that are about to count as imported. */
    private void storeBoundaries(long newBase) throws IOException {
        int count = parts.segments.count();
        for (int i = Math.max(0, parts.segments.floor(parts.state.get(ReplicaFact.IMPORTED_TO))); i < count; i++) {
            long base = parts.segments.baseOffset(i);
            long end = parts.segments.endOffset(i);
            var boundary = new SegmentBoundary(end, i + 1 < count ? end : newBase);
            parts.writes.submit(() ->
                    SegmentChecksums.read(parts.disk, parts.directory, base).store(boundary));
        }
    }

    /** A hash of the segment's name, so that it needs no state and a restart does not change it. */
    private long jitterMs(Segment active) {
        long bound = Math.min(parts.config.segmentJitterMs(), parts.config.segmentMs());
        if (bound <= 0) {
            return 0;
        }
        long hash = (parts.directory.hashCode() * GOLDEN_RATIO + active.baseOffset()) * GOLDEN_RATIO;
        return Math.unsignedMultiplyHigh(hash, bound);
    }

    /** Returns the timestamp of the active segment's first record; -1 if it is empty. */
    long firstRecordMs() throws IOException {
        Segment active = parts.segments.active();
        if (active.sizeInBytes() == 0) {
            return -1;
        }
        long first = active.firstTimestamp();
        return first < 0 ? activeSinceMs : first;
    }

    /** Starts a new segment, unless the active one is empty. */
    void roll(long nowMs) throws IOException {
        Segment old = parts.segments.active();
        if (old.nextOffset() > old.baseOffset()) {
            parts.truncation.makeDurable(old);
            old.sealIndexes();
            writeSnapshot(old.nextOffset());
            startSegment(old, old.nextOffset(), nowMs);
        }
    }

    /**
     * Like {@link #roll}, for a segment that is about to be deleted. Its index is not written, and on a full disk the
     * producer snapshot is left to the next checkpoint, because freeing space must not require space.
     */
    void rollToDelete(long nowMs) throws IOException {
        Segment old = parts.segments.active();
        if (old.nextOffset() > old.baseOffset()) {
            parts.truncation.makeDurable(old);
            var _ = OptionalWrites.tryWrite(() -> writeSnapshot(old.nextOffset()));
            startSegment(old, old.nextOffset(), nowMs);
        }
    }

    private void writeSnapshot(long end) throws IOException {
        // After a crash, a recovery point from before a truncation may still be in effect. No snapshot below it may
        // vouch for unsynced bytes that were written since.
        if (end > parts.offsets.savedRecoveryPoint()) {
            parts.snapshots.writeAtRoll(end, parts.producers);
        }
    }

    private void startSegment(Segment old, long base, long nowMs) throws IOException {
        long first = parts.segments.baseOffset(0);
        parts.writes.submit(() -> parts.storedStart.storeIfAbsent(first));
        Segment fresh = Segment.create(parts.writes, parts.directory, base, parts.config.indexIntervalBytes());
        parts.segments.add(fresh);
        parts.dirty.sealed.add(old);
        parts.dirty.directories.add(parts.directory);
        activeSinceMs = nowMs;
    }
}
