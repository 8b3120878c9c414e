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
final class Ring {
    static final int PARTS = 16;

    /** A segment that has bytes which only the journal holds for good. */
    private static final class Debt {
        final long since;
        long bytes;

        Debt(long since) {
            this.since = since;
        }
    }

    private final int partBytes;
    private final SequencedMap<Path, Debt> debts = new LinkedHashMap<>();

    /** Synced early: the disk takes a whole journal's worth at once only by keeping everybody waiting. */
    private final SequencedSet<Path> heavy = new LinkedHashSet<>();

    private int parts = PARTS;
    private int prepared;

    /** Counts on, round after round. */
    private long current = -1;

    private @Nullable Path syncing;
    private long syncingSince = Long.MAX_VALUE;

    Ring(int partBytes) {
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
        long needed = Math.min(
                syncingSince,
                debts.isEmpty() ? Long.MAX_VALUE : debts.firstEntry().getValue().since);
        if (next % parts >= prepared || next - parts >= needed) {
            return -1;
        }
        current = next;
        return current % parts * partBytes;
    }

    /** The current part has bytes of {@code segment}. */
    void holds(Path segment, int bytes) {
        Debt debt = debts.computeIfAbsent(segment, _ -> new Debt(current));
        debt.bytes += bytes;
        if (debt.bytes >= partBytes / 2) {
            heavy.add(segment);
        }
    }

    boolean needsSync() {
        return syncing != null || !heavy.isEmpty() || isOldestDue();
    }

    private boolean isOldestDue() {
        return !debts.isEmpty() && current - debts.firstEntry().getValue().since >= parts / 2;
    }

    /** The segment to sync now, if any; the same until it is {@link #synced}. */
    @Nullable
    Path toSync() {
        if (syncing == null && needsSync()) {
            syncing = isOldestDue() ? debts.firstEntry().getKey() : heavy.getFirst();
            heavy.remove(syncing);
            syncingSince = Objects.requireNonNull(debts.remove(syncing)).since;
        }
        return syncing;
    }

    void synced() {
        syncing = null;
        syncingSince = Long.MAX_VALUE;
    }

    /** Its own log has synced it. */
    void paid(Path segment) {
        debts.remove(segment);
        heavy.remove(segment);
    }

    /** All that are not known to be synced. */
    List<Path> unsynced() {
        return Stream.concat(Stream.ofNullable(syncing), debts.keySet().stream())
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
