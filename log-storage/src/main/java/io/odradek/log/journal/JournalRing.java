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
 * The journal's file as a ring of equal parts, and which segments must be synced before a part is
 * written over. The file grows on the first way round, a part ahead of its writer. Pure.
 */
final class JournalRing {
    static final int PARTS = 16;

    /** A segment that has bytes which only the journal holds for good. */
    private static final class UnsyncedSegment {
        final long sincePart;
        long bytes;

        UnsyncedSegment(long sincePart) {
            this.sincePart = sincePart;
        }
    }

    private final int partBytes;
    private final SequencedMap<Path, UnsyncedSegment> unsyncedSegments = new LinkedHashMap<>();

    /** Synced early: the disk takes a whole journal's worth at once only by keeping everybody waiting. */
    private final SequencedSet<Path> heavy = new LinkedHashSet<>();

    private int parts = PARTS;
    private int prepared;

    /** Counts on, round after round. */
    private long current = -1;

    private @Nullable Path syncing;
    private long syncingSince = Long.MAX_VALUE;

    JournalRing(int partBytes) {
        this.partBytes = partBytes;
    }

    /** What a part has in a journal of at most so many bytes; 0 where that is too little. */
    static int partBytes(long journalBytes) {
        return (int) (journalBytes / PARTS / Disk.BLOCK_BYTES * Disk.BLOCK_BYTES);
    }

    int partBytes() {
        return partBytes;
    }

    /** Where the next part begins, which is written from now on; -1 while it is not there, or still needed. */
    long advance() {
        long next = current + 1;
        long oldestNeeded = Math.min(
                syncingSince,
                unsyncedSegments.isEmpty() ? Long.MAX_VALUE : unsyncedSegments.firstEntry().getValue().sincePart);
        if (next % parts >= prepared || next - parts >= oldestNeeded) {
            return -1;
        }
        current = next;
        return current % parts * partBytes;
    }

    /** The current part has bytes of {@code segment}. */
    void noteWritten(Path segment, int bytes) {
        UnsyncedSegment pending = unsyncedSegments.computeIfAbsent(segment, _ -> new UnsyncedSegment(current));
        pending.bytes += bytes;
        if (pending.bytes >= partBytes / 2) {
            heavy.add(segment);
        }
    }

    boolean needsSync() {
        return syncing != null || !heavy.isEmpty() || isOldestDue();
    }

    private boolean isOldestDue() {
        return !unsyncedSegments.isEmpty() && current - unsyncedSegments.firstEntry().getValue().sincePart >= parts / 2;
    }

    /** The segment to sync now, if any; the same until it is {@link #synced}. */
    @Nullable
    Path toSync() {
        if (syncing == null && needsSync()) {
            syncing = isOldestDue() ? unsyncedSegments.firstEntry().getKey() : heavy.getFirst();
            heavy.remove(syncing);
            syncingSince = Objects.requireNonNull(unsyncedSegments.remove(syncing)).sincePart;
        }
        return syncing;
    }

    void synced() {
        syncing = null;
        syncingSince = Long.MAX_VALUE;
    }

    /** Its own log has synced it. */
    void noteSegmentSynced(Path segment) {
        unsyncedSegments.remove(segment);
        heavy.remove(segment);
    }

    /** All that are not known to be synced. */
    List<Path> unsynced() {
        return Stream.concat(Stream.ofNullable(syncing), unsyncedSegments.keySet().stream())
                .toList();
    }

    /** Where the file is to grow by a part; -1 if it need not. */
    long toPrepare() {
        return prepared < parts && prepared <= current + 1 ? (long) prepared * partBytes : -1;
    }

    void prepared() {
        prepared++;
    }

    /** The disk has no room for another part: those that there are make the ring. */
    void stopGrowing() {
        parts = prepared;
    }
}
