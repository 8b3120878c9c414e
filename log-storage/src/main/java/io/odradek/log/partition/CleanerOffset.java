package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The offset up to which a log has been compacted. It is checkpointed lazily, in a file shared by all partitions. A
 * truncation below it therefore first creates an empty marker file in the log's directory, so that a stale checkpoint
 * is not applied to records written later. Confined to its log.
 */
final class CleanerOffset {

    private static final String STALE_MARKER = "cleaner-offset-doubt";

    private final Disk disk;
    private final Path directory;
    private long cleanedTo;

    /** While the marker file exists: the highest offset that may have been checkpointed. */
    private long staleBelow = -1;

    CleanerOffset(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Initializes from the checkpointed offset, unless that is stale. */
    void open(long checkpointed, long logStart, long logEnd) throws IOException {
        boolean stale = checkpointed > 0 && disk.exists(staleMarker());
        staleBelow = stale ? checkpointed : -1;
        cleanedTo = stale || checkpointed > logEnd ? logStart : Math.max(checkpointed, logStart);
    }

    long cleanedTo() {
        return cleanedTo;
    }

    void advanceTo(long offset) throws IOException {
        cleanedTo = Math.max(cleanedTo, offset);
        if (staleBelow >= 0 && cleanedTo >= staleBelow) {
            disk.delete(staleMarker());
            staleBelow = -1;
        }
    }

    /** Called before a truncation. The directory is fsynced before the next write. */
    void beforeTruncate(long offset) throws IOException {
        if (offset < cleanedTo) {
            disk.open(staleMarker(), Disk.Mode.CREATE).close();
            staleBelow = Math.max(staleBelow, cleanedTo);
            cleanedTo = offset;
        }
    }

    private Path staleMarker() {
        return directory.resolve(STALE_MARKER);
    }
}
