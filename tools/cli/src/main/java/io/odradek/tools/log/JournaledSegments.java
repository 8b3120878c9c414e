package io.odradek.tools.log;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import io.odradek.log.journal.Journal;
import io.odradek.log.partition.JournalTicket;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.log.segment.SegmentVerifier;
import io.odradek.tools.overlay.OverlayDisk;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * Opens segments together with the batches that, after a power cut, exist only in their log directory's journal
 * (write-ahead log). Not thread-safe.
 */
final class JournaledSegments implements AutoCloseable {
    private final OverlayDisk disk = new OverlayDisk(new NioDisk());
    private final Map<Path, Journal> journals = new HashMap<>();
    private final PrintWriter notes;

    JournaledSegments(PrintWriter notes) {
        this.notes = notes;
    }

    SegmentFile open(Path path) throws IOException {
        Path segment = path.toAbsolutePath().normalize();
        Path partition = Objects.requireNonNull(segment.getParent());
        Path logDirectory = partition.getParent();
        OptionalLong base = SegmentFiles.offset(segment, SegmentFiles.LOG);
        if (logDirectory != null && base.isPresent()) {
            Journal journal = journals.computeIfAbsent(logDirectory, _ -> new Journal(disk, logDirectory));
            for (Path file : disk.list(partition)) {
                OptionalLong ticket = JournalTicket.of(file);
                if (ticket.isPresent()) {
                    replay(journal, ticket.getAsLong(), segment, base.getAsLong());
                }
            }
        }
        return new SegmentFile(disk.open(segment, Disk.Mode.READ));
    }

    private void replay(Journal journal, long ticket, Path segment, long base) throws IOException {
        if (!journal.hasFile()) {
            notes.printf(
                    "%s may lack its latest records: it was not closed cleanly, and %s is missing.%n",
                    segment, journal);
            return;
        }
        long journaled = journal.backlogEnd(ticket, base);
        if (journaled == 0) {
            return;
        }
        int valid = validBytes(segment, base);
        journal.replay(ticket, base, valid, (bytes, position) -> {
            if (position == valid) {
                notes.printf("%s: the batches from position %d on are read from %s.%n", segment, valid, journal);
            }
            try (DiskFile file = disk.open(segment, Disk.Mode.READ_WRITE)) {
                file.write(bytes, position);
            }
            return true;
        });
    }

    private int validBytes(Path segment, long base) throws IOException {
        try (DiskFile file = disk.open(segment, Disk.Mode.READ)) {
            var scan = new SegmentVerifier(file, 0, file.size(), base, Long.MAX_VALUE);
            var _ = scan.run();
            return (int) scan.position();
        }
    }

    @Override
    public void close() throws IOException {
        disk.close();
    }
}
