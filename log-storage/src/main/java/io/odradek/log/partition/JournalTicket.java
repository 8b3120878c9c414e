package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.Fsync;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.Piece;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A log's part in its directory's {@link Journal}. An empty file in the log's folder names the
 * ticket under which its entries count. That file is durable before the first entry, and durably
 * gone before a place in a segment gets other bytes: so nothing that a truncation took, or that
 * another log of the same name wrote, is ever replayed. Confined to its log.
 */
public final class JournalTicket {
    private static final String SUFFIX = ".journal-ticket";
    private static final int DIGITS = 16;

    private final Disk disk;
    private final Path directory;
    private final @Nullable Journal journal;
    private OptionalLong held = OptionalLong.empty();

    /** Where the last flush ended. */
    private SegmentPosition durable = new SegmentPosition(-1, 0);

    /** The segment with bytes that only the journal has for good; after a roll the next flush syncs it. */
    private @Nullable Path unsynced;

    /** A position in the segment that begins at {@code baseOffset}. */
    record SegmentPosition(long baseOffset, int position) {
        static SegmentPosition endOf(Segment segment) {
            return new SegmentPosition(segment.baseOffset(), segment.sizeInBytes());
        }
    }

    /**
     * What a flush of the log's own files does for the journal.
     *
     * @param unsynced a segment to sync that is not among those files
     * @param released a ticket to delete, once all is synced
     * @param issued a ticket to create
     */
    record Change(@Nullable Path unsynced, OptionalLong released, OptionalLong issued) {
        static final Change NONE = new Change(null, OptionalLong.empty(), OptionalLong.empty());

        boolean changesDirectory() {
            return released.isPresent() || issued.isPresent();
        }

        /** The folder is to be synced afterwards. */
        void run(Disk disk, Path directory) throws IOException {
            if (unsynced != null) {
                Fsync.byPath(disk, unsynced);
            }
            if (released.isPresent()) {
                disk.delete(file(directory, released.getAsLong()));
            }
            if (issued.isPresent()) {
                disk.open(file(directory, issued.getAsLong()), Disk.Mode.CREATE).close();
            }
        }
    }

    JournalTicket(Disk disk, Path directory, @Nullable Journal journal) {
        this.disk = disk;
        this.directory = directory;
        this.journal = journal;
    }

    /** Whether the log in {@code directory} may need the journal to be opened. Blocks. */
    public static boolean isIn(Disk disk, Path directory) throws IOException {
        return disk.list(directory).stream().anyMatch(file -> of(file).isPresent());
    }

    /** Empty for every other file. */
    public static OptionalLong of(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.length() == DIGITS + SUFFIX.length()
                        && name.endsWith(SUFFIX)
                        && name.chars().limit(DIGITS).allMatch(HexFormat::isHexDigit)
                ? OptionalLong.of(HexFormat.fromHexDigitsToLong(name, 0, DIGITS))
                : OptionalLong.empty();
    }

    static Path file(Path directory, long ticket) {
        return directory.resolve(HexFormat.of().toHexDigits(ticket) + SUFFIX);
    }

    @Nullable
    Journal journal() {
        return journal;
    }

    boolean isHeld() {
        return held.isPresent();
    }

    /** What was appended since the last flush, if the journal would take it. */
    @Nullable
    Piece unflushedRange(Segment active) throws IOException {
        int length = active.sizeInBytes() - durable.position;
        if (journal == null
                || held.isEmpty()
                || durable.baseOffset != active.baseOffset()
                || length <= 0
                || !journal.takes(length)) {
            return null;
        }
        unsynced = active.path();
        return new Piece(
                held.getAsLong(),
                active.path(),
                active.sharedFile().file(),
                active.baseOffset(),
                durable.position,
                length);
    }

    /** Whether a flush of the log's own files must sync {@code active}, though nothing was appended. */
    boolean isOnlyInJournal(Segment active) {
        return active.path().equals(unsynced);
    }

    /**
     * @param truncated whether the flush settles a truncation
     * @param written whether records were appended: a log at rest needs no ticket
     */
    Change change(Segment active, boolean truncated, boolean written) {
        OptionalLong issued = journal != null && written && (truncated || held.isEmpty()) && journal.givesTickets()
                ? OptionalLong.of(journal.ticket())
                : OptionalLong.empty();
        return new Change(isOnlyInJournal(active) ? null : unsynced, truncated ? held : OptionalLong.empty(), issued);
    }

    /** The journal has the log up to {@code end}. */
    void journaled(SegmentPosition end) {
        durable = end;
    }

    /** The log's own files are durable up to {@code end}, and {@code change} is made. */
    void synced(SegmentPosition end, Change change) {
        durable = end;
        if (journal != null && unsynced != null) {
            journal.synced(unsynced);
        }
        unsynced = null;
        if (change.changesDirectory()) {
            held = change.issued;
        }
    }

    /** A flush came to nothing, for want of room or because a truncation overtook it. */
    void discard(Change change) throws IOException {
        if (change.issued.isPresent()) {
            disk.delete(file(directory, change.issued.getAsLong()));
        }
    }

    /** Gives the ticket back, once the active segment is synced; the folder is to be synced afterwards. */
    void release(Segment active) throws IOException {
        change(active, true, false).run(disk, directory);
        held = OptionalLong.empty();
        unsynced = null;
    }

    /** The same where no record is needed any more. */
    void abandon() throws IOException {
        unsynced = null;
        new Change(null, held, OptionalLong.empty()).run(disk, directory);
        held = OptionalLong.empty();
    }
}
