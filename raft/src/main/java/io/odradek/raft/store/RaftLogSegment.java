package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.raft.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * One file of the Raft log: a header with the first entry's index and the preceding term, followed by contiguous
 * entries. Confined to the store.
 */
final class RaftLogSegment {

    static final int HEADER_BYTES = 24;
    private static final int MAGIC = 0x4f524c47;
    private static final int VERSION = 1;
    private static final int INDEX_INTERVAL_BYTES = 64 << 10;

    /** An entry of the sparse in-memory index, so that reads need not scan from the header. */
    private record IndexEntry(long index, long position) {}

    private final Disk disk;
    private final Path path;
    private final long baseIndex;
    private final int previousTerm;
    private final DiskFile file;
    private final ArrayList<IndexEntry> sparseIndex = new ArrayList<>();
    private long lastIndex;
    private long size = HEADER_BYTES;

    /** The index that was fsynced according to the last entry that {@link #scan} found. */
    private long knownSyncedIndex = -1;

    private RaftLogSegment(Disk disk, Path path, long baseIndex, int previousTerm, DiskFile file) {
        this.disk = disk;
        this.path = path;
        this.baseIndex = baseIndex;
        this.previousTerm = previousTerm;
        this.file = file;
        this.lastIndex = baseIndex - 1;
    }

    /** Creates an empty segment; the file and its directory entry are fsynced before any entry is written. */
    static RaftLogSegment create(Disk disk, Path path, long baseIndex, int previousTerm) throws IOException {
        DiskFile file = disk.open(path, Disk.Mode.CREATE);
        file.truncate(0);
        file.write(header(baseIndex, previousTerm), 0);
        file.sync();
        disk.syncDirectory(parent(path));
        return new RaftLogSegment(disk, path, baseIndex, previousTerm, file);
    }

    /** Opens an existing segment; call {@link #scan} next. */
    static RaftLogSegment open(Disk disk, Path path, long baseIndex, boolean newest) throws IOException {
        DiskFile file = disk.open(path, Disk.Mode.READ_WRITE);
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        StoreFiles.read(file, header, 0);
        int previousTerm = header.limit() < HEADER_BYTES ? -1 : header.getInt(16);
        if (previousTerm >= 0 && header.equals(header(baseIndex, previousTerm))) {
            return new RaftLogSegment(disk, path, baseIndex, previousTerm, file);
        }
        long found = file.size();
        file.close();
        if (newest && found <= HEADER_BYTES) {
            throw new TornHeaderException(path);
        }
        throw new CorruptStoreException(path, 0, "its header is unreadable");
    }

    /**
     * Reads the whole file and passes every entry to {@code visitor}.
     *
     * @param newest only the newest segment may end in a torn write, which is truncated, because each earlier one
     *     was fully fsynced before its successor was created
     */
    void scan(boolean newest, Consumer<Entry> visitor) throws IOException {
        long found = file.size();
        RaftSegmentReader reader = new RaftSegmentReader(path, file, HEADER_BYTES, found);
        for (var stored = reader.next(); stored != null; stored = reader.next()) {
            long expected = lastIndex + 1;
            if (stored.entry().index() != expected) {
                throw new CorruptStoreException(
                        path,
                        size,
                        "found entry %d where entry %d was expected"
                                .formatted(stored.entry().index(), expected));
            }
            noteAppended(expected, stored.bytes());
            knownSyncedIndex = stored.syncedIndex();
            visitor.accept(stored.entry());
        }
        if (size < found) {
            failIfFsynced(found, newest);
            file.truncate(size);
        }
    }

    /** The node stopped while it was creating the newest segment, which has no entries yet. */
    static final class TornHeaderException extends IOException {
        TornHeaderException(Path path) {
            super(path + " was being created when the node stopped.");
        }
    }

    /** Fails if a later entry or segment proves that the first unreadable entry had been fsynced. */
    private void failIfFsynced(long found, boolean newest) throws IOException {
        long lost = lastIndex + 1;
        if (!newest) {
            throw new CorruptStoreException(path, size, "entry " + lost + " is unreadable, and later files exist");
        }
        RaftSegmentReader reader = new RaftSegmentReader(path, file, size, found);
        for (long at = size; at + EntryFormat.HEADER_BYTES <= found; at++) {
            var stored = reader.at(at);
            if (stored != null && stored.entry().index() > lost && stored.syncedIndex() >= lost) {
                throw new CorruptStoreException(
                        path,
                        size,
                        "entry %d is unreadable, although entry %d proves that it was fsynced"
                                .formatted(lost, stored.entry().index()));
            }
        }
    }

    private static Path parent(Path path) {
        Path parent = path.getParent();
        return parent == null ? Path.of(".") : parent;
    }

    static ByteBuffer header(long baseIndex, int previousTerm) {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        header.putInt(MAGIC).putInt(VERSION).putLong(baseIndex).putInt(previousTerm);
        CRC32C crc = new CRC32C();
        crc.update(header.slice(0, HEADER_BYTES - 4));
        return header.putInt((int) crc.getValue()).flip();
    }

    long baseIndex() {
        return baseIndex;
    }

    int previousTerm() {
        return previousTerm;
    }

    long lastIndex() {
        return lastIndex;
    }

    long size() {
        return size;
    }

    /** Writes; durable after {@link #sync}. */
    void append(List<Entry> entries, long syncedIndex) throws IOException {
        int bytes = 0;
        for (Entry entry : entries) {
            bytes += EntryFormat.sizeOf(entry);
        }
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        for (Entry entry : entries) {
            EntryFormat.write(entry, syncedIndex, buffer);
        }
        file.write(buffer.flip(), size);
        for (Entry entry : entries) {
            noteAppended(entry.index(), EntryFormat.sizeOf(entry));
        }
    }

    private void noteAppended(long index, int bytes) {
        if (sparseIndex.isEmpty() || size - sparseIndex.getLast().position >= INDEX_INTERVAL_BYTES) {
            sparseIndex.add(new IndexEntry(index, size));
        }
        lastIndex = index;
        size += bytes;
    }

    /** Durably truncates every entry from {@code index} on, so that no old entry can reappear after a crash. */
    void truncateFrom(long index) throws IOException {
        size = positionOf(index);
        lastIndex = index - 1;
        sparseIndex.removeIf(mark -> mark.index >= index);
        file.truncate(size);
        file.sync();
    }

    /** Adds entries from {@code from} on to {@code target}, until the budget or the file is exhausted. */
    int read(long from, long to, int bytesMax, List<Entry> target) throws IOException {
        RaftSegmentReader reader = new RaftSegmentReader(path, file, positionOf(from), size);
        int bytes = 0;
        for (long index = from; index <= Math.min(to, lastIndex); index++) {
            var stored = reader.next();
            if (stored == null || stored.entry().index() != index) {
                throw new CorruptStoreException(path, reader.position(), "entry " + index + " is unreadable");
            }
            if (!target.isEmpty() && bytes + stored.entry().weight() > bytesMax) {
                break;
            }
            bytes += stored.entry().weight();
            target.add(stored.entry());
        }
        return bytes;
    }

    private long positionOf(long index) throws IOException {
        if (index > lastIndex) {
            return size;
        }
        IndexEntry best = new IndexEntry(baseIndex, HEADER_BYTES);
        for (IndexEntry mark : sparseIndex) {
            if (mark.index > index) {
                break;
            }
            best = mark;
        }
        RaftSegmentReader reader = new RaftSegmentReader(path, file, best.position, size);
        for (long at = best.index; at < index; at++) {
            if (reader.next() == null) {
                throw new CorruptStoreException(path, reader.position(), "entry " + at + " is unreadable");
            }
        }
        return reader.position();
    }

    /**
     * Rewrites the entries that {@link #scan} found after the last one known to be fsynced, so that the next
     * {@link #sync} covers them.
     */
    void rewriteUnsyncedTail() throws IOException {
        long from = knownSyncedIndex < baseIndex ? 0 : positionOf(knownSyncedIndex + 1);
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(size - from));
        StoreFiles.read(file, bytes, from);
        file.write(bytes, from);
    }

    void sync() throws IOException {
        file.sync();
    }

    void close() throws IOException {
        file.close();
    }

    /** Closes and deletes the file; durable after the directory is fsynced. */
    void delete() throws IOException {
        file.close();
        disk.delete(path);
    }
}
