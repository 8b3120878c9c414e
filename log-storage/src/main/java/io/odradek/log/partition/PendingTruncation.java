package io.odradek.log.partition;

import static io.odradek.log.partition.ReplicaFact.TRUNCATION_UNSYNCED;

import io.odradek.log.segment.Segment;
import java.io.IOException;

/**
 * Tracks a truncation that is not durable yet. Until it is, a crash may bring the removed bytes back, so no new data
 * may be written in their place. The next flush makes it durable, or the next append if that comes first.
 *
 * <p>The state file tells the next process, which otherwise could not distinguish the page cache from the disk. Confined to its log.
 */
final class PendingTruncation {

    private final LogDisk disk;

    private final JournalTicket ticket;
    private long count;

    PendingTruncation(LogDisk disk, JournalTicket ticket) {
        this.disk = disk;

        this.ticket = ticket;
    }

    boolean isPending() {
        return disk.state.has(TRUNCATION_UNSYNCED);
    }

    /** Increases with every truncation. */
    long count() {
        return count;
    }

    /** Called before any bytes are removed. */
    void begin(Segment active) throws IOException {
        count++;
        makeDurable(active); // Allow only one pending truncation, which keeps the crash cases simple.
        disk.state.set(TRUNCATION_UNSYNCED, true);
    }

    /** Records that a flush has done the work of {@link #makeDurable}. */
    void markDurable() throws IOException {
        disk.state.set(TRUNCATION_UNSYNCED, false);
    }

    /** Fsyncs the truncation if it is pending, before any later change of the log's files. */
    void makeDurable(Segment active) throws IOException {
        if (isPending()) {
            active.sync();
            ticket.release(active);
            disk.syncInOrder();
            markDurable();
        }
    }
}
