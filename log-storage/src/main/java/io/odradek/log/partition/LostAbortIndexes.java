package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/**
 * Finds the transaction indexes that release 2's cleaner deleted although aborted records remained, and marks them for {@link
 * SealedSegmentCheck} to rebuild. Only segments without checksums are candidates, so each is read once.
 */
final class LostAbortIndexes {

    private LostAbortIndexes() {}

    /** @param sealed base offsets, oldest first */
    static void mark(LogState parts, OpenInfo info, SortedSet<Long> sealed) throws IOException {
        // The cleaner's checkpoint may be stale after a crash, and is not kept once the log start has passed it.
        boolean anySegment = info.cleanedTo() > 0 || !info.cleanShutdown();
        List<Long> candidates = new ArrayList<>();
        for (long base : sealed) {
            if ((anySegment || base == sealed.first())
                    && !exists(parts, base, SegmentFiles.CHECKSUMS)
                    && !exists(parts, base, SegmentFiles.TRANSACTION_INDEX)) {
                candidates.add(base);
            }
        }
        if (candidates.isEmpty() || (info.cleanedTo() == 0 && !parts.snapshots.showsTransactions())) {
            return;
        }
        for (long base : candidates) {
            if (hasMarkers(parts, base)) {

                SegmentChecksums.invalidate(parts.disk, parts.directory, base);
            } else {
                SegmentChecksums.rewrite(parts.disk, parts.directory, base);
            }
        }
        parts.disk.syncDirectory(parts.directory);
    }

    private static boolean exists(LogState parts, long base, String suffix) throws IOException {
        return parts.disk.exists(SegmentFiles.of(parts.directory, base, suffix));
    }

    /** False for a corrupt segment, whose indexes cannot be rebuilt. */
    private static boolean hasMarkers(LogState parts, long base) throws IOException {
        try (DiskFile file =
                parts.disk.open(SegmentFiles.of(parts.directory, base, SegmentFiles.LOG), Disk.Mode.READ)) {
            var headers = new HeaderScan(file, 0, file.size());
            boolean found = false;
            while (headers.next()) {
                found |= headers.header().isControl();
            }
            return found && headers.nextPosition() == file.size();
        }
    }
}
