package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.OpenFilesException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Appends entries to the journal in whole blocks; a partly filled block is rewritten with its earlier contents. Entries
 * get their {@link #place} under the journal's lock, are copied and checksummed outside it ({@link #fill}), and are durable
 * once {@link #commit} returns. Confined to the thread that has acquired it.
 */
final class JournalAppender {
    private static final int INITIAL_BUFFER_BYTES = 512 << 10;

    /** The buffer grows on demand, because each write of a full buffer is a round trip to the disk. */
    private static final int MAX_BUFFER_BYTES = 4 << 20;

    private static final byte[] ZEROS = new byte[Disk.BLOCK_BYTES];

    private final DiskFile file;
    private final int partBytes;
    private ByteBuffer buffer;
    private final Semaphore available = new Semaphore(1);

    /** The file position of the start of the buffer. */
    private long start;

    private long partEnd;

    /** The file position after the last place given. It changes only under the journal's lock. */
    private long entriesEnd;

    /** The pieces that have a place, and are not in the buffer yet. */
    private final List<Piece> placed = new ArrayList<>();

    private int filled;

    private int used;
    private boolean unwritten;
    private boolean unsynced;

    JournalAppender(DiskFile file, int partBytes) {
        this.file = file;
        this.partBytes = partBytes;
        this.buffer = allocate(Math.min(INITIAL_BUFFER_BYTES, partBytes));
    }

    /** A buffer for direct I/O. */
    static ByteBuffer allocate(int capacity) {
        return ByteBuffer.allocateDirect(capacity + Disk.BLOCK_BYTES).alignedSlice(Disk.BLOCK_BYTES);
    }

    boolean tryAcquire() {
        return available.tryAcquire();
    }

    void acquire() {
        available.acquireUninterruptibly();
    }

    void release() {
        available.release();
    }

    /** Continues after its own last entry. Places that it could not fill are given again. */
    void resume() {
        entriesEnd = start + used;
        placed.clear();
        filled = 0;
    }

    /** Continues in the first block that {@code previous}, which may be committing, does not use. */
    void continueAfter(JournalAppender previous) {
        moveTo(Math.ceilDiv(previous.entriesEnd, Disk.BLOCK_BYTES) * Disk.BLOCK_BYTES, previous.partEnd);
        resume();
    }

    /** Makes the next entry begin a new part, so that no block of this one is written again. */
    void leavePart() {
        moveTo(0, 0);
    }

    boolean isIdle() {
        return available.availablePermits() > 0;
    }

    private void moveTo(long at, long newPartEnd) {
        start = at;
        entriesEnd = at;
        partEnd = newPartEnd;
        used = 0;
        unwritten = false;
    }

    /** Returns whether the entry fits into the current part of the ring. */
    boolean fits(Piece piece) {
        return entriesEnd + JournalEntry.HEADER_BYTES + piece.length() <= partEnd;
    }

    /** Call it only once all places are filled. */
    void beginPart(long at) throws IOException {
        write();
        moveTo(at, at + partBytes);
    }

    /** Reserves the next place for a range that {@link #fits}. */
    void place(Piece piece) {
        placed.add(piece);
        entriesEnd += JournalEntry.HEADER_BYTES + piece.length();
    }

    /** Copies the placed ranges from their files. Returns false at one that cannot be read, as after a truncation, and drops the rest. */
    boolean fill() throws IOException {
        try {
            for (Piece piece : placed) {
                if (!add(piece)) {
                    return false;
                }
                filled++;
            }
            return true;
        } finally {
            placed.clear();
        }
    }

    /** The number of entries since it was acquired. */
    int filled() {
        return filled;
    }

    private boolean add(Piece piece) throws IOException {
        int size = JournalEntry.HEADER_BYTES + piece.length();
        if (used + size > buffer.capacity() && buffer.capacity() < MAX_BUFFER_BYTES) {
            buffer = allocate(Math.min(2 * buffer.capacity(), MAX_BUFFER_BYTES)).put(0, buffer, 0, used);
        }
        if (used + size > buffer.capacity()) {
            write();
        }
        int from = used + JournalEntry.HEADER_BYTES;
        if (!copy(piece, buffer.slice(from, piece.length()))) {
            return false;
        }
        int checksum = JournalEntry.checksum(buffer, from, piece.length());
        new JournalEntry(piece.ticket(), piece.baseOffset(), piece.position(), piece.length(), checksum)
                .write(buffer, used);
        used += size;
        unwritten = true;
        return true;
    }

    private static boolean copy(Piece piece, ByteBuffer bytes) throws IOException {
        try {
            while (bytes.hasRemaining()) {
                if (piece.file().read(bytes, (long) piece.position() + bytes.position()) < 0) {
                    return false;
                }
            }
            return true;
        } catch (NoSuchFileException | OpenFilesException _) {
            return false;
        }
    }

    /** Whether {@link #fill} and {@link #startCommit} can take all these pieces without blocking. */
    boolean canStart(List<Piece> pieces) {
        long needed = used;
        for (Piece piece : pieces) {
            if (!piece.file().isBuffered(piece.position())) {
                return false;
            }
            needed += JournalEntry.HEADER_BYTES + piece.length();
        }
        return start + needed <= partEnd
                && needed <= Math.min(buffer.capacity(), INITIAL_BUFFER_BYTES)
                && file.canStartWrite();
    }

    /** @param done told whether the entries are durable; otherwise the next commit writes them again */
    void startCommit(Consumer<Boolean> done) {
        file.startWrite(blocks(), start, durable -> {
            if (durable) {
                keepLastBlock();
            }
            done.accept(durable);
        });
    }

    void commit() throws IOException {
        write();
        if (unsynced) {
            file.sync();
            unsynced = false;
        }
    }

    private void write() throws IOException {
        if (unwritten) {
            file.write(blocks(), start);
            unsynced = true;
            keepLastBlock();
        }
    }

    private ByteBuffer blocks() {
        int end = Math.ceilDiv(used, Disk.BLOCK_BYTES) * Disk.BLOCK_BYTES;
        return buffer.put(used, ZEROS, 0, end - used).slice(0, end);
    }

    private void keepLastBlock() {
        unwritten = false;
        int full = used / Disk.BLOCK_BYTES * Disk.BLOCK_BYTES;
        buffer.put(0, buffer, full, used - full);
        start += full;
        used -= full;
    }

    void close() throws IOException {
        file.close();
    }
}
