package io.odradek.log.partition;

import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An empty file {@code OFFSET.compacted}, which records that every replica has compacted its log below that offset, so
 * that this log may lack tombstones and transaction markers there. It lets a restarted leader recognize a follower's
 * log from a backup. The offset never exceeds the log end offset. Confined to its log.
 */
final class CompactedByAllMarker {

    private final LogState parts;

    /** The offsets of the files. There are several only after a crash or a failed rename. */
    private final SortedOffsets files = new SortedOffsets();

    CompactedByAllMarker(LogState parts) {
        this.parts = parts;
    }

    void found(Path file) {
        SegmentFiles.offset(file, SegmentFiles.COMPACTED).ifPresent(files::add);
    }

    long offset() {
        return Math.max(0, files.last());
    }

    /** Becomes durable with the next flush, and before compaction replaces a segment. */
    void raiseTo(long offset) throws IOException {
        if (offset > offset()) {
            moveTo(offset);
        }
    }

    void lowerTo(long offset) throws IOException {
        if (offset < offset()) {
            moveTo(offset);
        }
    }

    private void moveTo(long offset) throws IOException {
        long current = offset();
        for (long earlier : files.between(0, current)) {
            Path outdated = path(earlier);
            if (parts.disk.exists(outdated)) {
                parts.disk.delete(outdated);
            }
            files.remove(earlier);
        }
        MarkerFiles.move(parts.disk, path(current), path(offset));
        files.remove(current);
        files.add(offset);
        parts.dirty.directories.add(parts.directory);
    }

    private Path path(long offset) {
        return SegmentFiles.of(parts.directory, offset, SegmentFiles.COMPACTED);
    }
}
