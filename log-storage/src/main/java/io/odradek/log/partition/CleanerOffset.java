package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * How far a log was compacted. What is saved of it lies in a file of all partitions, which is
 * written later: a truncation below leaves an empty file in the log's own directory first, so that
 * what was saved is not believed of records that came after. Confined to its log.
 */
final class CleanerOffset {

    private static final String STALE_MARKER = "cleaner-offset-doubt";

    private final Disk disk;
    private final Path staleMarker;
    private long cleanedTo;

    /** As long as the file is there: the largest offset that may have been saved. */
    private long staleBelow = -1;

    CleanerOffset(Disk disk, Path directory) {
        this.disk = disk;
        this.staleMarker = directory.resolve(STALE_MARKER);
    }

    /** Takes what was saved, as far as it can be believed. */
    void open(long checkpointed, long logStart, long logEnd) throws IOException {
        boolean stale = checkpointed > 0 && disk.exists(staleMarker);
        staleBelow = stale ? checkpointed : -1;
        cleanedTo = stale || checkpointed > logEnd ? logStart : Math.max(checkpointed, logStart);
    }

    long cleanedTo() {
        return cleanedTo;
    }

    void advanceTo(long offset) throws IOException {
        cleanedTo = Math.max(cleanedTo, offset);
        if (staleBelow >= 0 && cleanedTo >= staleBelow) {
            disk.delete(staleMarker);
            staleBelow = -1;
        }
    }

    /** Before a truncation; the directory is synced before anything is written again. */
    void beforeTruncate(long offset) throws IOException {
        if (offset < cleanedTo) {
            disk.open(staleMarker, Disk.Mode.CREATE).close();
            staleBelow = Math.max(staleBelow, cleanedTo);
            cleanedTo = offset;
        }
    }
}
