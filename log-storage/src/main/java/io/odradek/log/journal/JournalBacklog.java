package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The journal entries left by the previous process, for replay. The file is scanned on first use, and the index takes 8
 * bytes per entry. Thread-safe: the scan runs under a lock, and the index is immutable afterwards.
 */
final class JournalBacklog {
    private static final int CHUNK_BYTES = 1 << 20;

    /** Twice the maximum journal size; anything beyond it is ignored. */
    private static final long FILE_BYTES_MAX = Integer.MAX_VALUE - CHUNK_BYTES;

    private final JournalFile journal;
    private @Nullable Map<SegmentKey, EntryLocations> index;

    private final Set<Long> claimed = ConcurrentHashMap.newKeySet();

    private record SegmentKey(long ticket, long baseOffset) {}

    /**
     * The entries of one segment. Each is a long with the segment position in the upper half and the journal position
     * in the lower half.
     */
    private static final class EntryLocations {
        long[] all = new long[4];
        int count;
        long end;
        /** Where the last entry ends of which only the header is intact. */
        long damagedEnd;

        void add(JournalEntry entry, long at) {
            if (count == all.length) {
                all = Arrays.copyOf(all, count * 2);
            }
            all[count++] = (long) entry.position() << Integer.SIZE | at;
            end = Math.max(end, (long) entry.position() + entry.length());
        }

        int position(int i) {
            return (int) (all[i] >>> Integer.SIZE);
        }

        int inJournal(int i) {
            return (int) all[i];
        }
    }

    JournalBacklog(JournalFile journal) {
        this.journal = journal;
    }

    /** See {@link Journal#replay}. */
    void replay(long ticket, long baseOffset, int from, Journal.Sink sink) throws IOException {
        EntryLocations locations = index().get(new SegmentKey(ticket, baseOffset));
        if (locations == null || locations.end <= from) {
            return;
        }
        ByteBuffer buffer = ByteBuffer.allocate(JournalEntry.HEADER_BYTES + JournalEntry.LENGTH_MAX);
        int next = from;
        try (DiskFile file = journal.open(Disk.Mode.READ)) {
            for (int i = 0; i < locations.count && locations.position(i) <= next; i++) {
                if (i + 1 < locations.count && locations.position(i + 1) <= next) {
                    continue;
                }
                JournalEntry entry = read(file, locations.inJournal(i), buffer);
                if (entry == null || entry.ticket() != ticket || entry.position() + entry.length() <= next) {
                    return;
                }
                if (!sink.take(buffer.position(JournalEntry.HEADER_BYTES + next - entry.position()), next)) {
                    return;
                }
                next = entry.position() + entry.length();
            }
        }
    }

    /** See {@link Journal#backlogEnd}. */
    long end(long ticket, long baseOffset) throws IOException {
        EntryLocations locations = index().get(new SegmentKey(ticket, baseOffset));
        return locations == null ? 0 : locations.end;
    }

    /** See {@link Journal#damagedEnd}. */
    long damagedEnd(long ticket, long baseOffset) throws IOException {
        EntryLocations locations = index().get(new SegmentKey(ticket, baseOffset));
        return locations == null ? 0 : locations.damagedEnd;
    }

    void claim(long ticket) {
        claimed.add(ticket);
    }

    /** See {@link Journal#forEachUnclaimed}. */
    void forEachUnclaimed(Journal.EntryVisitor visitor) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(JournalEntry.HEADER_BYTES + JournalEntry.LENGTH_MAX);
        for (var segment : index().entrySet()) {
            if (claimed.contains(segment.getKey().ticket)) {
                continue;
            }
            try (DiskFile file = journal.open(Disk.Mode.READ)) {
                for (int i = 0; i < segment.getValue().count; i++) {
                    JournalEntry entry = read(file, segment.getValue().inJournal(i), buffer);
                    if (entry != null) {
                        visitor.visit(
                                entry.ticket(),
                                entry.baseOffset(),
                                entry.position(),
                                buffer.position(JournalEntry.HEADER_BYTES));
                    }
                }
            }
        }
    }

    private static @Nullable JournalEntry read(DiskFile file, int at, ByteBuffer buffer) throws IOException {
        fill(file, at, buffer.clear().limit(JournalEntry.HEADER_BYTES));
        JournalEntry entry = JournalEntry.read(buffer, 0);
        if (entry == null) {
            return null;
        }
        fill(file, at, buffer.clear().limit(JournalEntry.HEADER_BYTES + entry.length()));
        return entry.isIntact(buffer, 0) ? entry : null;
    }

    private synchronized Map<SegmentKey, EntryLocations> index() throws IOException {
        Map<SegmentKey, EntryLocations> known = index;
        if (known == null) {
            known = new LinkedHashMap<>();
            try (DiskFile file = journal.open(Disk.Mode.READ)) {
                scan(file, known);
            } catch (NoSuchFileException none) {
                // A log can get its ticket before the file is created.
            }
            known.values().forEach(locations -> Arrays.sort(locations.all, 0, locations.count));
            index = known;
        }
        return known;
    }

    /** After invalid bytes, the scan resumes at the next block boundary, where every part of the ring starts. */
    private static void scan(DiskFile file, Map<SegmentKey, EntryLocations> found) throws IOException {
        long size = Math.min(file.size(), FILE_BYTES_MAX);
        ByteBuffer chunk =
                ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, size)).limit(0);
        long chunkAt = 0;
        for (long at = 0; at < size; ) {
            if (Math.min(size, at + JournalEntry.HEADER_BYTES + JournalEntry.LENGTH_MAX) > chunkAt + chunk.limit()) {
                chunkAt = at;
                fill(file, at, chunk.clear());
            }
            JournalEntry entry = JournalEntry.read(chunk, (int) (at - chunkAt));
            long next = (at / Disk.BLOCK_BYTES + 1) * Disk.BLOCK_BYTES;
            if (entry != null) {
                EntryLocations locations = found.computeIfAbsent(
                        new SegmentKey(entry.ticket(), entry.baseOffset()), _ -> new EntryLocations());
                if (entry.isIntact(chunk, (int) (at - chunkAt))) {
                    locations.add(entry, at);
                    next = at + JournalEntry.HEADER_BYTES + entry.length();
                } else {
                    locations.damagedEnd = Math.max(locations.damagedEnd, (long) entry.position() + entry.length());
                }
            }
            at = next;
        }
    }

    private static void fill(DiskFile file, long at, ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            if (file.read(buffer, at + buffer.position()) < 0) {
                break;
            }
        }
        buffer.flip();
    }
}
