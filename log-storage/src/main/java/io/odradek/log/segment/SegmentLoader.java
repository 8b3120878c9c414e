package io.odradek.log.segment;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.Disk;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Opens existing segments: checks their indexes as far as the caller trusts them, and rebuilds those that are missing
 * or corrupt. Stateless.
 */
public final class SegmentLoader {

    private SegmentLoader() {}

    /**
     * Loads a segment that ends at {@code endOffset} (known from the next segment's name), trusting
     * its indexes if they are there. It bypasses the log's queue and leaves no file open, so any thread may call it.
     */
    public static Segment openSealed(
            WriteQueue ofLog, Path directory, long baseOffset, long endOffset, int indexIntervalBytes)
            throws IOException {
        Segment segment = Segment.existing(new WriteQueue(ofLog.disk()), directory, baseOffset, indexIntervalBytes);
        return segment.openOrClose(() -> {
            segment.setEnd(segment.fileSize(), endOffset);
            if (!indexesArePlausible(segment)) {
                rebuild(ofLog.disk(), directory, segment);
                segment.setEnd(segment.sizeInBytes(), endOffset);
            }
            segment.loadMaxTimestamp();
            var _ = segment.aborted();
            segment.handOver(ofLog);
        });
    }

    /** Rebuilds the offset and time indexes of a sealed segment. */
    public static void rebuildIndexes(Disk disk, Path directory, long baseOffset, int indexIntervalBytes)
            throws IOException {
        Segment segment = Segment.existing(new WriteQueue(disk), directory, baseOffset, indexIntervalBytes);
        segment.openOrClose(() -> rebuild(disk, directory, segment)).closeHandles();
    }

    /**
     * Opens the last segment of a log, trusting the data before {@code trustedOffset}. Scans from the last index entry
     * below that offset to the first batch at or above it, and drops the index entries from there on. The rest of the
     * file becomes part of the segment only through {@link Segment#index}. Returns null if the file has no batch
     * boundary at the expected position; the caller must then use {@link #openUntrusted}.
     */
    public static @Nullable Segment openTrusted(
            WriteQueue writes, Path directory, long baseOffset, long trustedOffset, int indexIntervalBytes)
            throws IOException {
        Segment segment = Segment.existing(writes, directory, baseOffset, indexIntervalBytes);
        boolean[] restored = {false};
        segment.openOrClose(() -> restored[0] = restore(segment, trustedOffset, segment.fileSize()));
        if (restored[0]) {
            return segment;
        }
        segment.closeHandles();
        return null;
    }

    /** Opens a segment without trusting any of its data. It starts empty and must be scanned. */
    public static Segment openUntrusted(WriteQueue writes, Path directory, long baseOffset, int indexIntervalBytes)
            throws IOException {
        Segment segment = Segment.existing(writes, directory, baseOffset, indexIntervalBytes);
        return segment.openOrClose(() -> {
            segment.offsetIndex().truncate(0);
            segment.timeIndex().truncate(0);
            segment.clearAborted();
        });
    }

    /** Checks only the last entries, because the usual faults are a truncated or missing index. */
    private static boolean indexesArePlausible(Segment segment) throws IOException {
        OffsetIndex offsets = segment.offsetIndex();
        TimeIndex times = segment.timeIndex();
        int n = offsets.count();
        int t = times.count();
        return (n == 0
                        || (offsets.offset(n - 1) >= segment.baseOffset()
                                && offsets.offset(n - 1) < segment.nextOffset()
                                && offsets.position(n - 1) >= 0
                                && offsets.position(n - 1) < segment.sizeInBytes()))
                && (t == 0 || times.lastOffset() < segment.nextOffset());
    }

    private static void rebuild(Disk disk, Path directory, Segment segment) throws IOException {
        segment.offsetIndex().truncate(0);
        segment.timeIndex().truncate(0);
        int end = segment.fileSize();
        segment.setEnd(0, segment.baseOffset());
        HeaderScan scan = new HeaderScan(segment.sharedFile().file(), 0, end);
        while (scan.next()) {
            if (!mayFollow(segment, scan.header())) {
                throw new CorruptSegmentException(segment.path(), segment.sizeInBytes());
            }
            segment.index(scan.header());
            segment.prepareAppend();
        }
        segment.clearRecentBatches();
        if (segment.sizeInBytes() != end) {
            throw new CorruptSegmentException(segment.path(), segment.sizeInBytes());
        }
        segment.sync();
        disk.syncDirectory(directory);
    }

    /** No checksum covers a batch's base offset. */
    private static boolean mayFollow(Segment segment, RecordBatchView batch) {
        return batch.baseOffset() >= segment.nextOffset()
                && batch.lastOffsetDelta() >= 0
                && segment.canHold(batch.lastOffset());
    }

    private static boolean restore(Segment segment, long trustedOffset, int fileSize) throws IOException {
        OffsetIndex offsets = segment.offsetIndex();
        TimeIndex times = segment.timeIndex();
        if (!offsets.isSane(fileSize)) {
            return false;
        }
        int keep = offsets.count();
        while (keep > 0 && offsets.offset(keep - 1) >= trustedOffset) {
            keep--;
        }
        offsets.truncate(keep);
        times.truncate(times.entriesBelow(trustedOffset));
        segment.aborted().truncateTo(trustedOffset);
        if (!times.isSane(trustedOffset)) {
            return false;
        }
        segment.loadMaxTimestamp();
        int start = keep == 0 ? 0 : offsets.position(keep - 1);
        long expectedLast = keep == 0 ? -1 : offsets.offset(keep - 1);
        HeaderScan scan = new HeaderScan(segment.sharedFile().file(), start, fileSize);
        segment.setEnd(start, segment.nextOffset());
        boolean first = true;
        while (scan.next()) {
            RecordBatchView batch = scan.header();
            if (batch.baseOffset() < segment.baseOffset()
                    || (first && keep > 0 && batch.lastOffset() != expectedLast)) {
                return false;
            }
            first = false;
            if (batch.baseOffset() >= trustedOffset) {
                break;
            }
            if (batch.lastOffset() >= trustedOffset) {
                return false;
            }
            segment.updateBounds(batch);
            if (batch.nextOffset() == trustedOffset) {
                // The next header may be torn.
                break;
            }
        }
        segment.setLastIndexedPosition(start);
        return !first || keep == 0;
    }
}
