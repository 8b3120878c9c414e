package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import io.odradek.raft.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The Raft log on disk: contiguous segment files, oldest first, of which only the newest is written. Segments are
 * deleted only from either end, one at a time and durably, so that a crash never leaves a hole. Confined to the store.
 */
final class SegmentedRaftLog {

    static final String SUFFIX = ".raftlog";

    private final Disk disk;
    private final Path directory;
    private final int segmentBytes;
    private final ArrayList<RaftLogSegment> segments = new ArrayList<>();

    /** The last index that a completed {@link #sync} covers. */
    private long syncedIndex;

    private SegmentedRaftLog(Disk disk, Path directory, int segmentBytes) {
        this.disk = disk;
        this.directory = directory;
        this.segmentBytes = segmentBytes;
    }

    /**
     * Reads every segment. If there is none, the log starts after {@code startIndex, startTerm}, the end of the
     * snapshot.
     */
    static SegmentedRaftLog recover(
            Disk disk, Path directory, int segmentBytes, long startIndex, int startTerm, LogVisitor visitor)
            throws IOException {
        SegmentedRaftLog log = new SegmentedRaftLog(disk, directory, segmentBytes);
        List<Path> files = disk.list(directory).stream()
                .filter(path -> name(path).endsWith(SUFFIX))
                .toList();
        try {
            for (int i = 0; i < files.size(); i++) {
                log.recoverOne(files.get(i), i == files.size() - 1, visitor);
            }
        } catch (CorruptStoreException e) {
            log.close();
            throw e;
        }
        if (log.segments.isEmpty()) {
            log.create(startIndex + 1, startTerm);
            visitor.begin(startIndex, startTerm);
        }
        // The entries may have been read from the page cache, so they count only after an fsync. They are rewritten
        // first, because after a failed fsync in an earlier process the cache may hold clean pages that never reached
        // the disk.
        log.newest().rewriteUnsyncedTail();
        log.newest().sync();
        disk.syncDirectory(directory);
        log.syncedIndex = log.lastIndex();
        return log;
    }

    private void recoverOne(Path path, boolean newest, LogVisitor visitor) throws IOException {
        long base = baseIndexOf(path);
        if (!segments.isEmpty() && base != lastIndex() + 1) {
            throw new CorruptStoreException(path, 0, "the previous segment ends at entry " + lastIndex());
        }
        RaftLogSegment segment;
        try {
            segment = RaftLogSegment.open(disk, path, base, newest);
        } catch (RaftLogSegment.TornHeaderException torn) {
            disk.delete(path);
            disk.syncDirectory(directory);
            return;
        }
        segments.add(segment);
        if (segments.size() == 1) {
            visitor.begin(base - 1, segment.previousTerm());
        }
        segment.scan(newest, visitor::entry);
    }

    private void create(long baseIndex, int previousTerm) throws IOException {
        Path path = directory.resolve(String.format(Locale.ROOT, "%020d%s", baseIndex, SUFFIX));
        segments.add(RaftLogSegment.create(disk, path, baseIndex, previousTerm));
    }

    private static long baseIndexOf(Path path) throws IOException {
        String name = name(path);
        try {
            return Long.parseLong(name.substring(0, name.length() - SUFFIX.length()));
        } catch (NumberFormatException e) {
            throw new IOException(path + " is not a metadata log segment: move it out of the directory.", e);
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private RaftLogSegment newest() {
        return segments.getLast();
    }

    long firstIndex() {
        return segments.getFirst().baseIndex();
    }

    long lastIndex() {
        return newest().lastIndex();
    }

    /** The term of the entry before {@code index}, which must be in the log. */
    int termBefore(long index) throws IOException {
        return index <= firstIndex()
                ? segments.getFirst().previousTerm()
                : read(index - 1, index - 1, 1).getFirst().term();
    }

    /** Writes; durable after {@link #sync}. */
    void append(List<Entry> entries, int previousTerm) throws IOException {
        long first = entries.getFirst().index();
        if (first != lastIndex() + 1) {
            throw new IllegalStateException(
                    "Entry %d does not follow %d: this is a bug.".formatted(first, lastIndex()));
        }
        if (newest().size() >= segmentBytes) {
            sync();
            create(first, previousTerm);
        }
        newest().append(entries, syncedIndex);
    }

    void sync() throws IOException {
        newest().sync();
        syncedIndex = lastIndex();
    }

    /** Durably truncates every entry from {@code index} on. */
    void truncateFrom(long index) throws IOException {
        while (segments.size() > 1 && newest().baseIndex() >= index) {
            deleteOne(segments.removeLast());
        }
        newest().truncateFrom(index);
        syncedIndex = Math.min(syncedIndex, index - 1);
    }

    /** Durably deletes all segments; the log continues after {@code index, term}. */
    void reset(long index, int term) throws IOException {
        while (!segments.isEmpty()) {
            deleteOne(segments.removeLast());
        }
        create(index + 1, term);
        syncedIndex = index;
    }

    /** Deletes whole segments up to {@code index}, but retains at least {@code retainedBytes}. */
    void dropPrefix(long index, long retainedBytes) throws IOException {
        long kept = segments.stream().mapToLong(RaftLogSegment::size).sum();
        while (segments.size() > 1) {
            RaftLogSegment oldest = segments.getFirst();
            kept -= oldest.size();
            if (oldest.lastIndex() > index || kept < retainedBytes) {
                return;
            }
            segments.removeFirst();
            deleteOne(oldest);
        }
    }

    private void deleteOne(RaftLogSegment segment) throws IOException {
        segment.delete();
        disk.syncDirectory(directory);
    }

    /** Reads entries from {@code from} on within the budget, at least one; empty if they were deleted. */
    List<Entry> read(long from, long to, int bytesMax) throws IOException {
        List<Entry> found = new ArrayList<>();
        int bytes = 0;
        for (RaftLogSegment segment : segments) {
            long next = from + found.size();
            boolean holdsNext = segment.baseIndex() <= next && next <= segment.lastIndex();
            if (from >= firstIndex() && next <= to && holdsNext && bytes < bytesMax) {
                bytes += segment.read(next, to, bytesMax - bytes, found);
            }
        }
        return found;
    }

    void close() throws IOException {
        for (RaftLogSegment segment : segments) {
            segment.close();
        }
    }
}
