package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the journal file as a ring of equal parts, and which segments must be fsynced before a part is overwritten.
 * The file grows during the first lap, one part ahead of the writer. Pure.
 */
final class JournalRing {
    static final int PARTS = 16;

    /** A segment with bytes that are durable only in the journal. */
    private static final class UnsyncedSegment {
        final long sincePart;
        long bytes;
        Piece latest;

        UnsyncedSegment(long sincePart, Piece latest) {
            this.latest = latest;
            this.sincePart = sincePart;
        }
    }

    private final int partBytes;
    private final SequencedMap<Path, UnsyncedSegment> unsyncedSegments = new LinkedHashMap<>();

    /**
     * Segments with many unsynced bytes. They are fsynced early, because flushing a whole journal's worth at once would
     * stall all writers.
     */
    private final SequencedSet<Path> heavy = new LinkedHashSet<>();

    private int parts = PARTS;
    private int prepared;

    /** The current part's sequence number, which keeps increasing across laps. */
    private long current = -1;

    private @Nullable Piece syncing;
    private long syncingSince = Long.MAX_VALUE;

    /** The parts from {@code eraseNext} up to, but excluding, {@code eraseEnd} are to be overwritten with zeros. */
    private long eraseNext;

    private long eraseEnd;

    JournalRing(int partBytes) {
        this.partBytes = partBytes;
    }

    /** Returns the part size for a journal of at most {@code journalBytes}; 0 if that is too small. */
    static int partBytes(long journalBytes) {
        return (int) (journalBytes / PARTS / Disk.BLOCK_BYTES * Disk.BLOCK_BYTES);
    }

    int partBytes() {
        return partBytes;
    }

    /** Moves to the next part and returns its position; -1 if it is not allocated yet or still needed. */
    long advance() {
        long next = current + 1;
        // New entries may not cover all of a part's old ones, so it is erased first.
        if (next % parts >= prepared || next - parts >= oldestNeeded() || (isErasing() && next - parts >= eraseNext)) {
            return -1;
        }
        current = next;
        return current % parts * partBytes;
    }

    private long oldestNeeded() {
        return Math.min(syncingSince, oldestUnsynced());
    }

    private long oldestUnsynced() {
        return unsyncedSegments.isEmpty()
                ? Long.MAX_VALUE
                : unsyncedSegments.firstEntry().getValue().sincePart;
    }

    /** Marks all parts that have entries for erasure. No write may be in flight, or continue the current part. */
    void beginErasure() {
        eraseNext = Math.max(eraseNext, current + 1 - parts);
        eraseEnd = current + 1;
    }

    boolean isErasing() {
        return eraseNext < eraseEnd;
    }

    /** Returns the position of the part to erase now, the same until {@link #erased}; -1 if there is none, or it is still needed. */
    long toErase() {
        return isErasing() && eraseNext < oldestNeeded() ? eraseNext % parts * partBytes : -1;
    }

    void erased() {
        eraseNext++;
    }

    /** Records that the current part holds this piece. */
    void noteWritten(Piece piece) {
        Path segment = piece.segment();
        UnsyncedSegment pending = unsyncedSegments.computeIfAbsent(segment, _ -> new UnsyncedSegment(current, piece));
        pending.latest = piece;
        pending.bytes += piece.length();
        if (pending.bytes >= partBytes / 2) {
            heavy.add(segment);
        }
    }

    boolean needsSync() {
        return syncing != null || !heavy.isEmpty() || isOldestDue();
    }

    private boolean isOldestDue() {
        return !unsyncedSegments.isEmpty() && (current - oldestUnsynced() >= parts / 2 || oldestUnsynced() < eraseEnd);
    }

    /** Returns the latest piece of the segment to fsync now, if any; the same one until {@link #synced} is called. */
    @Nullable
    Piece toSync() {
        if (syncing == null && needsSync()) {
            Path segment = isOldestDue() ? unsyncedSegments.firstEntry().getKey() : heavy.getFirst();
            heavy.remove(segment);
            UnsyncedSegment due = Objects.requireNonNull(unsyncedSegments.remove(segment));
            syncing = due.latest;
            syncingSince = due.sincePart;
        }
        return syncing;
    }

    void synced() {
        syncing = null;
        syncingSince = Long.MAX_VALUE;
    }

    /** Records that the segment's own log has fsynced it. */
    void noteSegmentSynced(Path segment) {
        unsyncedSegments.remove(segment);
        heavy.remove(segment);
    }

    /** Returns the latest piece of each segment that is not known to be fsynced. */
    List<Piece> unsynced() {
        return Stream.concat(
                        Stream.ofNullable(syncing),
                        unsyncedSegments.values().stream().map(segment -> segment.latest))
                .toList();
    }

    /** Returns the position at which to preallocate another part; -1 if none is needed. */
    long toPrepare() {
        return prepared < parts && prepared <= current + 1 ? (long) prepared * partBytes : -1;
    }

    void prepared() {
        prepared++;
    }

    /** Limits the ring to the existing parts, because the disk has no space for more. */
    void stopGrowing() {
        parts = prepared;
    }
}
