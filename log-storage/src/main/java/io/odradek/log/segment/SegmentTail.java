package io.odradek.log.segment;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Where a walk over a segment's batch headers ends.
 *
 * @param position after the last whole batch
 * @param nextOffset after the last whole batch
 */
public record SegmentTail(long position, long nextOffset) {
    /** From the last entry of the offset index: a few kilobytes, and only as reliable as that entry. */
    public static SegmentTail fromIndex(Disk disk, Path directory, long baseOffset, DiskFile log) throws IOException {
        OffsetIndex index = OffsetIndex.existing(disk, directory, baseOffset);
        try {
            return from(index.count() == 0 ? 0 : index.position(index.count() - 1), baseOffset, log);
        } finally {
            index.entries().closeHandle();
        }
    }

    public static SegmentTail from(long position, long baseOffset, DiskFile log) throws IOException {
        HeaderScan scan = new HeaderScan(log, position, log.size());
        long nextOffset = baseOffset;
        while (scan.next()) {
            nextOffset = scan.header().nextOffset();
        }
        return new SegmentTail(scan.nextPosition(), nextOffset);
    }
}
