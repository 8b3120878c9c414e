package io.odradek.log.segment;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.Invariants;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.tail.LogFile;
import io.odradek.log.tail.WriteQueue;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An append-only file of fixed-size index entries. New entries are buffered and written a few kilobytes at a time, so
 * that a log append needs no system call here; entries lost in a crash are rebuilt from the log. Not thread-safe.
 */
final class IndexFile {

    private static final int TAIL_BYTES = 4096;
    private static final int PAGE_ENTRIES = 256;

    private final WriteQueue writes;

    /** Computed when the file is opened, because stored paths would be 10 % of an idle log's memory. */
    private final Supplier<Path> path;

    private final int entryBytes;
    private @Nullable LogFile file;
    private int written;
    private @Nullable ByteBuffer tail;
    private @Nullable ByteBuffer page;
    private int pageFirst;

    /** {@code written} entries are in the file already. */
    private IndexFile(WriteQueue writes, Supplier<Path> path, int entryBytes, int written) {
        this.writes = writes;
        this.path = path;
        this.entryBytes = entryBytes;
        this.written = written;
    }

    /** For a file whose size is known. It is opened on demand; a new one is created by the first {@link #writeTail}. */
    static IndexFile unopened(WriteQueue writes, Supplier<Path> path, int entryBytes, int written) {
        return new IndexFile(writes, path, entryBytes, written);
    }

    /** Opens an existing file. A missing file has no entries, and a torn last entry is ignored. */
    static IndexFile existing(WriteQueue writes, Supplier<Path> path, int entryBytes) throws IOException {
        IndexFile entries = new IndexFile(writes, path, entryBytes, 0);
        try {
            LogFile opened = LogFile.open(writes, path.get(), Disk.Mode.READ_WRITE);
            entries.file = opened;
            entries.written = (int) (opened.size() / entryBytes);
        } catch (NoSuchFileException missing) {
            entries.closeHandle();
            return entries;
        } catch (IOException e) {
            entries.closeHandle();
            throw e;
        }
        return entries;
    }

    Path path() {
        return path.get();
    }

    int count() {
        return written + (tail == null ? 0 : tail.position() / entryBytes);
    }

    int bytes() {
        return count() * entryBytes;
    }

    /** Returns the buffer for one more entry; the caller must put exactly one. */
    ByteBuffer slot() {
        ByteBuffer buffer = tail;
        if (buffer == null) {
            buffer = ByteBuffer.allocate(TAIL_BYTES / 8);
        } else if (buffer.remaining() < entryBytes) {
            buffer = ByteBuffer.allocate(buffer.capacity() * 2).put(buffer.flip());
        }
        tail = buffer;
        return buffer;
    }

    /** Whether some entries are only in memory. */
    boolean hasTail() {
        return count() > written;
    }

    /** Whether {@link #writeTail} is due. */
    boolean isTailFull() {
        return tail != null && tail.position() >= TAIL_BYTES - entryBytes;
    }

    /** Writes the buffered entries, creating the file if necessary. Does not fsync. */
    void writeTail() throws IOException {
        ByteBuffer buffered = tail;
        LogFile target = open();
        var _ = target.opened();
        if (buffered != null && buffered.position() > 0) {
            int entries = buffered.position() / entryBytes;
            target.append(buffered.duplicate().flip(), (long) written * entryBytes, Long.MAX_VALUE);
            written += entries;
        }
        tail = null;
    }

    long longAt(int entry, int at) throws IOException {
        ByteBuffer buffered = tail;
        if (entry >= written && buffered != null) {
            return buffered.getLong((entry - written) * entryBytes + at);
        }
        return page(entry).getLong((entry - pageFirst) * entryBytes + at);
    }

    int intAt(int entry, int at) throws IOException {
        ByteBuffer buffered = tail;
        if (entry >= written && buffered != null) {
            return buffered.getInt((entry - written) * entryBytes + at);
        }
        return page(entry).getInt((entry - pageFirst) * entryBytes + at);
    }

    /** A condition on an entry, given its index. */
    interface EntryPredicate {
        boolean test(int entry) throws IOException;
    }

    /**
     * Returns the number of leading entries that satisfy a condition, which must hold for a prefix of the entries and
     * no others. The binary search starts at the cached page, because most readers are sequential.
     */
    int countLeading(EntryPredicate predicate) throws IOException {
        int low = 0;
        int high = count();
        if (page != null) {
            int last = pageFirst + page.limit() / entryBytes - 1;
            for (int near : new int[] {pageFirst, last, last + PAGE_ENTRIES}) {
                if (near < high && predicate.test(near)) {
                    low = near + 1;
                } else {
                    high = Math.min(high, near);
                }
            }
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (predicate.test(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private ByteBuffer page(int entry) throws IOException {
        Invariants.check(entry >= 0 && entry < written, "no such index entry", entry, written);
        ByteBuffer cached = page;
        if (cached != null && entry >= pageFirst && entry < pageFirst + cached.limit() / entryBytes) {
            return cached;
        }
        int first = entry - entry % PAGE_ENTRIES;
        int entries = Math.min(PAGE_ENTRIES, written - first);
        long position = (long) first * entryBytes;
        NonBlockingReader.beforeRead(open().readable(position), position, entries * entryBytes);
        ByteBuffer fresh = cached == null ? ByteBuffer.allocate(PAGE_ENTRIES * entryBytes) : cached;
        page = null;
        fresh.clear().limit(entries * entryBytes);
        DiskFile source = open();
        while (fresh.hasRemaining()) {
            if (source.read(fresh, position + fresh.position()) < 0) {
                throw new EOFException(path() + " ends before its entry " + entry);
            }
        }
        fresh.flip();
        page = fresh;
        pageFirst = first;
        return fresh;
    }

    /** Removes every entry from index {@code entries} on. */
    void truncate(int entries) throws IOException {
        ByteBuffer buffered = tail;
        if (buffered != null && entries >= written) {
            buffered.position((entries - written) * entryBytes);
            return;
        }
        tail = null;
        page = null;
        if (entries < written || file != null) {
            open().truncate((long) entries * entryBytes);
        }
        written = Math.min(written, entries);
    }

    boolean isOpen() {
        return file != null;
    }

    /** The open file, opening or creating it if need be; the caller does not own it. */
    LogFile open() throws IOException {
        if (file == null) {
            file = LogFile.open(writes, path(), Disk.Mode.CREATE);
        }
        return file;
    }

    /** See {@link LogFile#discard}. */
    void discard() {
        if (file != null) {
            file.discard();
        }
    }

    /** Releases the handle and the cached page, which are reloaded on demand. Buffered entries are kept. */
    void closeHandle() throws IOException {
        LogFile open = file;
        file = null;
        page = null;
        if (open != null) {
            open.shared().release();
        }
    }
}
