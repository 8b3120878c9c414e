package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.SharedFile;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Whether the disk knows that a log was truncated. Until it does, a crash may bring the bytes back,
 * and nothing new may stand among them: the next flush settles it, or whoever appends first.
 *
 * <p>An empty file says so to the next process, which finds the log as this one has left it and
 * cannot tell. It need not be durable: when the page cache is gone, so is what it warns of.
 * Confined to its log.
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

    /** Grows whenever bytes that were in the log are taken back. */
    long count() {
        return count;
    }

    /** Before anything is taken back. */
    void begin(Segment active) throws IOException {
        count++;
        makeDurable(active); // One at a time can be reasoned about.
        disk.open(directory.resolve(MARKER_FILE), Disk.Mode.CREATE).close();
        pending = true;
    }

    /** The mark of a process before this one was found. */
    void found() {
        pending = true;
    }

    /** All that {@link #makeDurable} does was done. */
    void markDurable() throws IOException {
        if (pending) {
            disk.delete(directory.resolve(MARKER_FILE));
            pending = false;
        }
    }

    /** Waits for the disk, unless it knows. */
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
