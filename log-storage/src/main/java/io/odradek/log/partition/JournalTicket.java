package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.Fsync;
import io.odradek.log.journal.Journal;
import io.odradek.log.journal.JournalOverlap;
import io.odradek.log.journal.Piece;
import io.odradek.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Links a log to its entries in the directory's {@link Journal}. The ticket is a random id, stored as the name of an
 * empty file in the log's directory, and only entries with that id are replayed. The file is durable before the first
 * entry is written, and durably deleted before any segment position is rewritten. Truncated data, and data of an
 * earlier log with the same name, is therefore never replayed. A ticket's upper half comes from the topic id, so that a
 * purge finds the topic's {@link UnclaimedEntries}. Confined to its log.
 */
public final class JournalTicket {
    private static final String SUFFIX = ".journal-ticket";
    private static final int DIGITS = 16;

    /**
     * Replay needs a segment's entries to end in the order in which they start. Overlapping flushes all continue from
     * the same durable position, so the first starts this many bytes before it, and each further one a byte later.
     */
    static final int LEAD_BYTES = JournalOverlap.MAX_WRITES - 1;

    private final LogDisk disk;
    private final @Nullable Journal journal;
    private OptionalLong held = OptionalLong.empty();
    private int topicMark;

    /** The segment in which the last flush ended. */
    private long durableBase = -1;

    private int durablePosition;

    /** How many ranges have been created since {@link #durablePosition} changed. */
    private int ranges;

    /** The segment with bytes that are durable only in the journal. After a roll, the next flush fsyncs it. */
    private @Nullable Path unsynced;

    /** A position in the segment that begins at {@code baseOffset}. */
    record SegmentPosition(long baseOffset, int position) {
        static SegmentPosition endOf(Segment segment) {
            return new SegmentPosition(segment.baseOffset(), segment.sizeInBytes());
        }
    }

    /**
     * The journal bookkeeping that a flush of the log's own files performs.
     *
     * @param unsynced an additional segment to fsync
     * @param released a ticket to delete after the fsyncs
     * @param issued a ticket to create
     */
    record Change(@Nullable Path unsynced, OptionalLong released, OptionalLong issued) {
        static final Change NONE = new Change(null, OptionalLong.empty(), OptionalLong.empty());

        boolean changesDirectory() {
            return released.isPresent() || issued.isPresent();
        }

        /** The caller must fsync the directory afterwards. */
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

    JournalTicket(LogDisk disk, @Nullable Journal journal) {
        this.disk = disk;
        this.journal = journal;
    }

    /** Whether the log in {@code directory} may need the journal to be opened. Blocks. */
    public static boolean isIn(Disk disk, Path directory) throws IOException {
        return disk.list(directory).stream().anyMatch(file -> of(file).isPresent());
    }

    /** Returns the ticket in a ticket file's name; empty for any other file. */
    public static OptionalLong of(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.length() == DIGITS + SUFFIX.length()
                        && name.endsWith(SUFFIX)
                        && name.chars().limit(DIGITS).allMatch(HexFormat::isHexDigit)
                ? OptionalLong.of(HexFormat.fromHexDigitsToLong(name, 0, DIGITS))
                : OptionalLong.empty();
    }

    /** The upper half of the tickets of a topic's logs. */
    static int markOf(UUID topicId) {
        return (int) topicId.getLeastSignificantBits();
    }

    static int markOf(long ticket) {
        return (int) (ticket >>> Integer.SIZE);
    }

    void markWith(UUID topicId) {
        topicMark = markOf(topicId);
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

    /** Returns whether {@link #unflushedRange} has a range. */
    boolean hasUnflushedRange(Segment active) {
        return journal != null
                && held.isPresent()
                && durableBase == active.baseOffset()
                && active.sizeInBytes() > durablePosition
                && ranges <= Math.min(LEAD_BYTES, durablePosition)
                && journal.takes(active.sizeInBytes() - rangeStart());
    }

    private int rangeStart() {
        return Math.max(0, durablePosition - LEAD_BYTES) + ranges;
    }

    /** The bytes of the segment that no completed flush covers. */
    int unflushedBytes(Segment active) {
        return active.sizeInBytes() - (durableBase == active.baseOffset() ? durablePosition : 0);
    }

    /** Whether an fsync of the segment is expected to cost less than a second copy of its unflushed bytes. */
    boolean exceedsLimit(Segment active) {
        return journal != null && unflushedBytes(active) > journal.limit().bytes();
    }

    /**
     * Returns the range appended since the last completed flush, or null if the journal cannot take it. It includes
     * what flushes in flight are writing, so that a power loss cannot leave a gap, whichever of them completes.
     */
    @Nullable
    Piece unflushedRange(Segment active) throws IOException {
        if (!hasUnflushedRange(active)) {
            return null;
        }
        int start = rangeStart();
        var piece = new Piece(
                held.getAsLong(),
                active.path(),
                active.log().untilTruncation(),
                active.baseOffset(),
                start,
                active.sizeInBytes() - start);
        unsynced = active.path();
        ranges++;
        return piece;
    }

    /** Returns whether a flush of the log's own files must fsync {@code active} even though nothing was appended. */
    boolean isOnlyInJournal(Segment active) {
        return active.path().equals(unsynced);
    }

    /**
     * @param truncated whether the flush makes a truncation durable
     * @param written whether records were appended; an idle log needs no ticket
     */
    Change change(Segment active, boolean truncated, boolean written) {
        OptionalLong issued = journal != null && written && (truncated || held.isEmpty()) && journal.givesTickets()
                ? OptionalLong.of((long) topicMark << Integer.SIZE | Integer.toUnsignedLong((int) journal.ticket()))
                : OptionalLong.empty();
        return new Change(isOnlyInJournal(active) ? null : unsynced, truncated ? held : OptionalLong.empty(), issued);
    }

    /** Records that the log is durable in the journal up to {@code end}. */
    void journaled(SegmentPosition end) {
        if (end.position > durablePosition) { // Overlapping flushes complete in any order.
            moveTo(end);
        }
    }

    /** Records that the log's own files are durable up to {@code end} and that {@code change} was applied. */
    void synced(SegmentPosition end, Change change) {
        moveTo(end);
        if (journal != null && unsynced != null) {
            journal.synced(unsynced);
        }
        unsynced = null;
        if (change.changesDirectory()) {
            held = change.issued;
        }
    }

    private void moveTo(SegmentPosition end) {
        durableBase = end.baseOffset;
        durablePosition = end.position;
        ranges = 0;
    }

    /** Undoes the change of a flush that failed on a full disk or was overtaken by a truncation. */
    void discard(Change change) throws IOException {
        if (change.issued.isPresent()) {
            disk.deleteInOrder(file(disk.directory, change.issued.getAsLong()));
        }
    }

    /** Deletes the ticket once the active segment is fsynced. The caller must fsync the directory afterwards. */
    void release(Segment active) throws IOException {
        submit(change(active, true, false));
        held = OptionalLong.empty();
        unsynced = null;
    }

    /** Deletes the ticket without an fsync, when the records are no longer needed. */
    void abandon() throws IOException {
        unsynced = null;
        submit(new Change(null, held, OptionalLong.empty()));
        held = OptionalLong.empty();
    }

    private void submit(Change change) throws IOException {
        disk.writes.submit(() -> change.run(disk, disk.directory));
    }

    /** The log is being closed with queued writes, so the journal may have the only copy of flushed records. */
    void keepEntries() {
        if (journal != null) {
            journal.keepEntriesFor(disk.directory);
        }
    }
}
