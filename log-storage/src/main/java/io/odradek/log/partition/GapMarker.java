package io.odradek.log.partition;

import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An empty file {@code OFFSET.gaps}, which records that compaction, here or on a leader, may have left gaps between
 * batches below that offset. Recovery must not mistake such gaps for corrupt base offsets. Confined to its log.
 */
final class GapMarker {

    private final LogState parts;
    private long below;

    GapMarker(LogState parts) {
        this.parts = parts;
    }

    void found(Path file) {
        below = Math.max(below, SegmentFiles.offset(file, SegmentFiles.GAPS).orElse(0));
    }

    /** Whether the batch at {@code found} looks like one at {@code expected} with a flipped bit. */
    boolean isSuspicious(long expected, long found) {
        return Long.bitCount(expected ^ found) == 1 && expected >= below;
    }

    /** The caller syncs the directory before the gaps become part of the log. */
    void allowBelow(long offset) throws IOException {
        if (offset <= below) {
            return;
        }
        MarkerFiles.move(parts.disk, path(below), path(offset));
        below = offset;
    }

    /** Before a follower appends. The bound doubles, so that copying a whole log waits for only a few fsyncs. */
    void expect(long expected, long found) throws LogException {
        if (!isSuspicious(expected, found)) {
            return;
        }
        try {
            allowBelow(Math.max(found, 2 * found + 1024));
            parts.disk.syncDirectory(parts.directory);
        } catch (IOException e) {
            throw parts.health.failed(e, "prepare an append to");
        }
    }

    private Path path(long offset) {
        return SegmentFiles.of(parts.directory, offset, SegmentFiles.GAPS);
    }
}
