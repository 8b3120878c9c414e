package io.odradek.log.partition;

import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.journal.Journal;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * During recovery, restores from the journal the bytes that a power loss took from the ends of a log's segments. Not
 * thread-safe.
 */
final class JournalReplay {
    private final LogState parts;
    private final @Nullable Journal journal;
    private final List<Long> tickets = new ArrayList<>();

    JournalReplay(LogState parts) {
        this.parts = parts;
        Journal shared = parts.ticket.journal();
        this.journal = shared == null ? null : shared.forRecoveryOf(parts.directory);
    }

    /** Inspects one file of the log's directory. Tickets are ignored if the log is opened without its journal. */
    void found(Path file) {
        if (journal != null) {
            JournalTicket.of(file).ifPresent(tickets::add);
        }
    }

    /** Returns whether the log was in use when the previous process exited. */
    boolean isNeeded() {
        return !tickets.isEmpty();
    }

    /** Whether the log may have records in a journal that is gone. */
    boolean lacksJournal() throws IOException {

        return isNeeded() && journal != null && !journal.hasFile();
    }

    /**
     * Writes the journal's bytes after the segment's last complete batch, over any torn ones. Returns false if there
     * were none.
     */
    boolean extend(Segment segment) throws IOException {

        if (journal == null) {
            return false;
        }
        int end = segment.sizeInBytes();

        boolean[] written = {false};
        for (long ticket : tickets) {
            journal.replay(ticket, segment.baseOffset(), end, (bytes, position) -> {
                if (position == end && !continues(segment, bytes)) {
                    return false;
                }
                restore(segment, bytes, position);
                written[0] = true;
                return true;
            });
        }
        return written[0];
    }

    /** On a full disk the bytes go into the log's tail, so that it can be read, and its records deleted. */
    private void restore(Segment segment, ByteBuffer bytes, int position) throws IOException {
        if (!parts.writes.defers()) {
            try {
                segment.log().restore(bytes.duplicate(), position);
                return;
            } catch (DiskFullException full) {
                if (segment.fileSize() > position + bytes.remaining()) {
                    throw full;
                }
                parts.writes.deferUntilSpaceIsFree(full);
            }
        }
        segment.log().append(bytes, position, segment.nextOffset());
    }

    /** Notes later bytes of the log's last segment that the journal has, but cannot restore. */
    void checkEnd(Segment last) throws IOException {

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

    /** Call it once the segments are fsynced. It also fsyncs the directory. */
    void deleteTickets() throws IOException {
        for (long ticket : tickets) {
            parts.disk.deleteInOrder(JournalTicket.file(parts.directory, ticket));
        }
        parts.disk.syncInOrder();
        finish();
    }

    /** The log needs no entry any more, once the changes so far are applied. */
    void finish() throws IOException {
        Journal shared = parts.ticket.journal();
        List<Long> claimed = List.copyOf(tickets);
        tickets.clear();
        if (shared != null) {
            parts.writes.submit(() -> shared.recovered(parts.directory, claimed));
        }
    }
}
