package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.segment.SegmentTail;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Where a sealed segment's batches end, and where the next segment begins. The two are equal, except below {@link
 * ReplicaFact#IMPORTED_TO}. There the boundary is stored with the segment's checksums, so that lost records do not pass for a gap.
 */
record SegmentBoundary(long end, long next) {
    /** Whether no records are missing here. A gap is trusted until a boundary is stored. */
    boolean isIntact(SegmentChecksums stored, long importedTo) {
        return end == next
                || (end < next && next <= importedTo && (stored.boundary() == null || equals(stored.boundary())));
    }

    /** Blocks. */
    void storeIfImported(SegmentChecksums stored, long importedTo) throws IOException {
        if (next <= importedTo && !equals(stored.boundary())) {
            stored.store(this);
        }
    }

    /** Stores the boundary that a durable segment has now, unless the segment was deleted. Blocks. */
    static void storeCurrent(Disk disk, Path directory, long base, long next) throws IOException {
        long end;
        try (DiskFile log = disk.open(SegmentFiles.of(directory, base, SegmentFiles.LOG), Disk.Mode.READ)) {
            end = SegmentTail.fromIndex(disk, directory, base, log).nextOffset();
        } catch (NoSuchFileException deleted) {
            return;
        }
        SegmentChecksums.read(disk, directory, base).store(new SegmentBoundary(end, next));
    }
}
