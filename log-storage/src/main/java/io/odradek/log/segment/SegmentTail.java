package io.odradek.log.segment;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The end of the last complete batch in a segment, as found by a header scan.
 *
 * @param position the byte position after that batch
 * @param nextOffset the offset after that batch
 */
public record SegmentTail(long position, long nextOffset) {
    /** Scans from the last entry of the offset index. Reads a few kilobytes, but is only as reliable as that entry. */
    public static SegmentTail fromIndex(Disk disk, Path directory, long baseOffset, DiskFile log) throws IOException {
        OffsetIndex index = OffsetIndex.existing(new WriteQueue(disk), directory, baseOffset);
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
