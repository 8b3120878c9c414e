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

/** Gives the segments of a log that recovers what a power cut took from their ends. Confined. */
final class JournalReplay {
    private final LogState parts;
    private final List<Long> tickets = new ArrayList<>();

    JournalReplay(LogState parts) {
        this.parts = parts;
    }

    /** One of the files in the log's folder. A log that is opened without its journal leaves tickets alone. */
    void found(Path file) {
        if (parts.ticket.journal() != null) {
            JournalTicket.of(file).ifPresent(tickets::add);
        }
    }

    /** Whether the log was in use when its process ended. */
    boolean isNeeded() {
        return !tickets.isEmpty();
    }

    /** Whether the log may have records in a journal that is gone. */
    boolean lacksJournal() throws IOException {
        Journal journal = parts.ticket.journal();
        return isNeeded() && journal != null && !journal.hasFile();
    }

    /** Writes what the journal has behind the segment's last whole batch, over any torn bytes; false if that is nothing. */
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
                file.write(bytes, position);
                written[0] = true;
                return true;
            });
        }
        return written[0];
    }

    /** Whether the journal has later bytes of the segment, but not those that would connect them. */
    boolean hasGap(Segment segment) throws IOException {
        Journal journal = parts.ticket.journal();
        for (long ticket : tickets) {
            if (journal != null && journal.backlogEnd(ticket, segment.baseOffset()) > segment.sizeInBytes()) {
                return true;
            }
        }
        return false;
    }

    /** Not where a version that knows no tickets has truncated the log since, and written to it. */
    private boolean continues(Segment segment, ByteBuffer bytes) {
        var batch = new RecordBatchView().wrap(bytes, bytes.position());
        return new BatchValidator().checkReplicated(batch, bytes.remaining()) == null
                && batch.baseOffset() >= segment.nextOffset()
                && (batch.leaderEpoch() < 0 || parts.epochs.mayFollow(batch.leaderEpoch(), segment.nextOffset()));
    }

    /** The segments are synced; the folder is to be synced afterwards. */
    void deleteTickets() throws IOException {
        for (long ticket : tickets) {
            parts.disk.delete(JournalTicket.file(parts.directory, ticket));
        }
        tickets.clear();
    }
}
