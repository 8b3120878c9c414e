package io.odradek.log.partition;

import io.odradek.log.segment.Segment;
import java.io.IOException;

/** Decides when a log's active segment is full or old, and starts the next. Confined to its log. */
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

    /** Whether what is to be appended must not go into the active segment. */
    boolean isDue(int bytes, long lastOffset, long maxTimestamp, long nowMs) throws IOException {
        Segment active = parts.segments.active();
        if (active.sizeInBytes() == 0) {
            return lastOffset - active.baseOffset() > Integer.MAX_VALUE;
        }
        if ((long) active.sizeInBytes() + bytes > parts.config.segmentBytes()
                || lastOffset - active.baseOffset() > Integer.MAX_VALUE) {
            return true;
        }
        long first = active.firstTimestamp();
        long age = first >= 0 && maxTimestamp >= 0 ? maxTimestamp - first : nowMs - activeSinceMs;
        return age > parts.config.segmentMs() - jitterMs(active);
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

    /** When the first record of the active segment was made; -1 when there is none. */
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
            startSegment(old, nowMs);
        }
    }

    /**
     * The same after a segment that is about to be deleted. Its index is not written, and the
     * producers wait for the next checkpoint where the disk is full: what makes room must not wait
     * for room.
     */
    void rollToDelete(long nowMs) throws IOException {
        Segment old = parts.segments.active();
        if (old.nextOffset() > old.baseOffset()) {
            parts.truncation.makeDurable(old);
            var _ = OptionalWrites.tryWrite(() -> writeSnapshot(old.nextOffset()));
            startSegment(old, nowMs);
        }
    }

    private void writeSnapshot(long end) throws IOException {
        // A recovery point from before a truncation may still be believed after a crash. No
        // snapshot below it may vouch for bytes that were written since and are not synced.
        if (end > parts.offsets.savedRecoveryPoint()) {
            parts.snapshots.writeAtRoll(end, parts.producers);
        }
    }

    private void startSegment(Segment old, long nowMs) throws IOException {
        parts.startMarker.createIfAbsent(parts.segments.baseOffset(0));
        Segment fresh =
                Segment.create(parts.disk, parts.directory, old.nextOffset(), parts.config.indexIntervalBytes());
        parts.segments.add(fresh);
        parts.dirty.sealed.add(old);
        parts.dirty.directories.add(parts.directory);
        activeSinceMs = nowMs;
    }
}
