package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.SharedFile;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Tracks a truncation that is not durable yet. Until it is, a crash may bring the removed bytes back, so no new data
 * may be written in their place. The next flush makes it durable, or the next append if that comes first.
 *
 * <p>An empty marker file tells the next process, which otherwise could not distinguish the page cache from the disk.
 * The marker need not be durable, because it only matters while the page cache survives. Confined to its log.
 */
final class PendingTruncation {

    static final String MARKER_FILE = "truncation-not-synced";

    private final Disk disk;
    private final Path directory;
    private final JournalTicket ticket;
    private boolean pending;
    private long count;

    PendingTruncation(Disk disk, Path directory, JournalTicket ticket) {
        this.disk = disk;
        this.directory = directory;
        this.ticket = ticket;
    }

    boolean isPending() {
        return pending;
    }

    /** Increases with every truncation. */
    long count() {
        return count;
    }

    /** Called before any bytes are removed. */
    void begin(Segment active) throws IOException {
        count++;
        makeDurable(active); // Allow only one pending truncation, which keeps the crash cases simple.
        disk.open(directory.resolve(MARKER_FILE), Disk.Mode.CREATE).close();
        pending = true;
    }

    /** Recovery found the marker of a previous process. */
    void found() {
        pending = true;
    }

    /** Records that a flush has done the work of {@link #makeDurable}. */
    void markDurable() throws IOException {
        if (pending) {
            disk.delete(directory.resolve(MARKER_FILE));
            pending = false;
        }
    }

    /** Fsyncs the truncation if it is pending. Blocks. */
    void makeDurable(Segment active) throws IOException {
        if (pending) {
            for (SharedFile file : active.filesForCheckpoint()) {
                file.file().sync();
            }
            ticket.release(active);
            disk.syncDirectory(directory);
            markDurable();
        }
    }
}
