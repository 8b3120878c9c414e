package io.odradek.log.partition;

import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.DiskFile;
import io.odradek.log.journal.Journal;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * During recovery, restores from the journal the bytes that a power loss took from the ends of a log's segments. Not
 * thread-safe.
 */
final class JournalReplay {
    private final LogState parts;
    private final List<Long> tickets = new ArrayList<>();

    JournalReplay(LogState parts) {
        this.parts = parts;
    }

    /** Inspects one file of the log's directory. Tickets are ignored if the log is opened without its journal. */
    void found(Path file) {
        if (parts.ticket.journal() != null) {
            JournalTicket.of(file).ifPresent(tickets::add);
        }
    }

    /** Returns whether the log was in use when the previous process exited. */
    boolean isNeeded() {
        return !tickets.isEmpty();
    }

    /** Whether the log may have records in a journal that is gone. */
    boolean lacksJournal() throws IOException {
        Journal journal = parts.ticket.journal();
        return isNeeded() && journal != null && !journal.hasFile();
    }

    /**
     * Writes the journal's bytes after the segment's last complete batch, over any torn ones. Returns false if there
     * were none.
     */
    boolean extend(Segment segment) throws IOException {
        Journal journal = parts.ticket.journal();
        if (journal == null) {
            return false;
        }
        int end = segment.sizeInBytes();
        DiskFile file = segment.sharedFile().file();
        boolean[] written = {false};
        for (long ticket : tickets) {
            journal.replay(ticket, segment.baseOffset(), end, (bytes, position) -> {
                if (position == end && !continues(segment, bytes)) {
                    return false;
                }
                file.restore(bytes, position);
                written[0] = true;
                return true;
            });
        }
        return written[0];
    }

    /** Notes later bytes of the log's last segment that the journal has, but cannot restore. */
    void checkEnd(Segment last) throws IOException {
        Journal journal = parts.ticket.journal();
        for (long ticket : tickets) {
            if (journal != null && journal.backlogEnd(ticket, last.baseOffset()) > last.sizeInBytes()) {
                parts.integrity.note(
                        LogCondition.SUSPECT,
                        "the journal shows records after offset %d that it cannot restore"
                                .formatted(last.nextOffset()));
            } else if (journal != null && journal.damagedEnd(ticket, last.baseOffset()) > last.sizeInBytes()) {
                parts.integrity.note(
                        LogCondition.TORN,
                        "the journal entry after offset %d is torn or corrupt".formatted(last.nextOffset()));
            }
        }
    }

    /** False if a release without journal tickets has since truncated the log and written to it. */
    private boolean continues(Segment segment, ByteBuffer bytes) {
        var batch = new RecordBatchView().wrap(bytes, bytes.position());
        return new BatchValidator().checkReplicated(batch, bytes.remaining()) == null
                && batch.baseOffset() >= segment.nextOffset()
                && (batch.leaderEpoch() < 0 || parts.epochs.mayFollow(batch.leaderEpoch(), segment.nextOffset()));
    }

    /** Call it once the segments are fsynced, and fsync the directory afterwards. */
    void deleteTickets() throws IOException {
        for (long ticket : tickets) {
            parts.disk.delete(JournalTicket.file(parts.directory, ticket));
        }
        tickets.clear();
    }
}
