package io.odradek.log.partition;

import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.SharedFile;
import io.odradek.log.segment.HeaderScan;
import io.odradek.log.segment.SegmentVerifier;
import io.odradek.log.tail.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A range of complete batches in a segment file, which can be sent with zero-copy (sendfile). The holder must
 * {@link #close} it once; until then it is readable from any thread, even if the segment is deleted. A slice below the
 * high watermark never changes. One above it can be shortened by a truncation, and copies then transfer fewer bytes.
 *
 * <p>A slice of a remote log is in memory instead: see {@link #inMemory}.
 */
public final class LogSlice implements ReadOutcome, AutoCloseable {

    /** A read into the heap passes through a direct buffer of its size, which the JDK then keeps for the thread. */
    private static final int COPY_CHUNK_BYTES = 256 << 10;

    /** A socket may take only a part of a copy. */
    private static final int SEND_CHUNK_BYTES = 64 << 10;

    private final SharedFile file;
    private final long position;
    private final int sizeInBytes;
    private final long firstOffset;
    private final long nextOffset;
    private final EpochHistory epochs;
    private boolean closed;

    /** Takes over one reference to {@code file}. */
    LogSlice(SharedFile file, long position, int sizeInBytes, long firstOffset, long nextOffset, EpochHistory epochs) {
        this.epochs = epochs;
        this.file = file;
        this.position = position;
        this.sizeInBytes = sizeInBytes;
        this.firstOffset = firstOffset;
        this.nextOffset = nextOffset;
    }

    /**
     * Returns a slice of batches that the caller has verified, and that do not change until it is closed.
     *
     * @param onClose runs once when the slice is closed, on the closing thread
     */
    public static LogSlice inMemory(ByteBuffer batches, long firstOffset, long nextOffset, Runnable onClose) {
        var file = new SharedFile(new MemoryFile(batches, onClose));
        return new LogSlice(file, 0, batches.remaining(), firstOffset, nextOffset, new EpochHistory());
    }

    /**
     * Returns the batches of a slice {@link #inMemory} without a copy; null if it is in a file, or revoked. They must not
     * be modified, nor read after the slice is closed.
     */
    public @Nullable ByteBuffer buffer() {
        return file.file() instanceof MemoryFile memory ? memory.slice(position, sizeInBytes) : null;
    }

    /** Returns whether it was created {@link #inMemory}. */
    public boolean isInMemory() {
        return file.file() instanceof MemoryFile;
    }

    /** Returns how often the bytes of a slice {@link #inMemory} were accessed, which shows whether its reader is alive. */
    public int accesses() {
        return file.file() instanceof MemoryFile memory ? memory.accesses() : 0;
    }

    /** Lets go of the bytes of a slice {@link #inMemory}, from any thread. Later reads fail; it must still be closed. */
    public void revoke() {
        if (file.file() instanceof MemoryFile memory) {
            memory.revoke();
        }
    }

    public int sizeInBytes() {
        return sizeInBytes;
    }

    /** Returns the requested offset; the first batch may start before it. */
    public long firstOffset() {
        return firstOffset;
    }

    /** The offset to read next. */
    public long nextOffset() {
        return nextOffset;
    }

    /**
     * Returns whether part of the slice is not in the page cache. Always false outside
     * {@link NonBlockingReader#tryRead}.
     */
    public boolean isCold() {
        return !(file.file() instanceof MemoryFile) && NonBlockingReader.isCold(file, position, sizeInBytes);
    }

    /** Copies the slice into {@code target}, which must be large enough, and returns the number of bytes copied. */
    public int copyTo(ByteBuffer target) throws IOException {
        int limit = target.limit();
        int start = target.position();
        target.limit(start + sizeInBytes);
        try {
            fill(target, 0);
        } finally {
            target.limit(limit);
        }
        return target.position() - start;
    }

    /** Reads from byte {@code from} of the slice until {@code target} is full or the file ends. */
    private void fill(ByteBuffer target, int from) throws IOException {
        long base = position + from - target.position();
        while (target.hasRemaining()) {
            if (file.file().read(target, base + target.position()) < 0) {
                return;
            }
        }
    }

    /** Returns a heap copy of a part of the slice. */
    public ByteBuffer copy(int from, int length) throws IOException {
        ByteBuffer part = ByteBuffer.allocate(length);
        fill(part, from);
        if (part.hasRemaining()) {
            throw new IOException("A log truncation shortened the " + this);
        }
        return part.flip();
    }

    /**
     * Returns the channel for a zero-copy transfer from {@link #position}, valid until the slice is closed; null if the
     * slice must be copied.
     */
    public @Nullable FileChannel sendable() {
        return file.file() instanceof LogFile log && !log.isWritten(position + sizeInBytes)
                ? null
                : file.file().sendable();
    }

    /** Sends a part of a slice that is not {@link #sendable}, and returns its length. Bytes in the log's tail are not copied. */
    public int transferTo(int from, int length, WritableByteChannel target) throws IOException {
        int sent = file.file() instanceof LogFile log ? log.sendFromTail(position + from, length, target) : -1;
        return sent >= 0 ? sent : target.write(copy(from, Math.min(length, SEND_CHUNK_BYTES)));
    }

    DiskFile file() {
        return file.file();
    }

    /** The segment; null for a slice {@link #inMemory}. */
    public @Nullable Path path() {
        return file.path();
    }

    /** Where in its file the slice begins. */
    public long position() {
        return position;
    }

    /**
     * Returns the length of the slice's prefix that consists of valid batches. That is the whole slice unless
     * corruption or a truncation changed the file. Reads and verifies every byte, except of a slice {@link #inMemory}.
     */
    public int validBytes() throws IOException {
        return file.file() instanceof MemoryFile ? sizeInBytes : verify().validBytes();
    }

    /**
     * The lengths of two prefixes of a slice.
     *
     * @param validBytes see {@link LogSlice#validBytes}
     * @param bytesBeforeReset the part of those that precedes the first {@link ProducerReset}
     */
    public record Verified(int validBytes, int bytesBeforeReset) {}

    /** Reads and verifies every byte, except of a slice {@link #inMemory}. */
    public Verified verify() throws IOException {
        return isInMemory() ? new Verified(sizeInBytes, firstResetInMemory()) : verify(file.file(), position);
    }

    /** The position of the first {@link ProducerReset}, or the size. */
    private int firstResetInMemory() {
        @Nullable ByteBuffer batches = buffer();
        var batch = new RecordBatchView();
        for (int at = 0; batches != null && at < sizeInBytes; at += batch.sizeInBytes()) {
            if (ProducerReset.is(batch.wrap(batches, at))) {
                return at;
            }
        }
        return sizeInBytes;
    }

    /**
     * Returns the prefix that precedes the first {@link ProducerReset}, as {@link #first} does. Its next offset is the
     * reset's. Reads every batch header, so it may block if the slice {@link #isCold}.
     */
    public LogSlice beforeProducerReset() throws IOException {
        long from = position + (isInMemory() ? firstResetInMemory() : 0);
        for (var scan = new HeaderScan(file.file(), from, position + sizeInBytes); scan.next(); ) {
            if (ProducerReset.is(scan.header())) {
                closed = true;
                int bytes = (int) (scan.position() - position);
                return new LogSlice(
                        file, position, bytes, firstOffset, scan.header().baseOffset(), epochs);
            }
        }
        return this;
    }

    /**
     * Returns a heap copy of the prefix that {@link #validBytes} measures. It reads the file once and verifies the copy,
     * so a later change of the file cannot affect the result.
     */
    public ByteBuffer copyValid() throws IOException {
        ByteBuffer copy = ByteBuffer.allocate(sizeInBytes);
        int read = 0;
        while (read >= 0 && copy.position() < sizeInBytes) {
            copy.limit(copy.position() + Math.min(COPY_CHUNK_BYTES, sizeInBytes - copy.position()));
            read = file.file().read(copy, position + copy.position());
        }
        copy.flip();
        return copy.limit(verify(new MemoryFile(copy, () -> {}), 0).validBytes());
    }

    private Verified verify(DiskFile source, long from) throws IOException {
        SegmentVerifier scan = new SegmentVerifier(source, from, from + sizeInBytes, Long.MIN_VALUE, nextOffset);
        long valid = from;
        long certain = from;
        long expected = firstOffset;
        long reset = Long.MAX_VALUE;
        while (scan.next() && !epochs.contradicts(scan.baseOffset(), scan.leaderEpoch())) {
            // A batch after a gap may have a corrupt base offset, which only the next batch shows.
            certain = scan.baseOffset() > expected ? valid : scan.position();
            reset = scan.isProducerReset() ? Math.min(reset, valid) : reset;
            valid = scan.position();
            expected = scan.nextOffset();
        }
        int validBytes = valid == from + sizeInBytes ? sizeInBytes : (int) (certain - from);
        return new Verified(validBytes, (int) Math.min(validBytes, reset - from));
    }

    /** Returns a prefix of the slice, which takes over this slice's reference to the file and closes this one. */
    public LogSlice first(int bytes) {
        closed = true;
        return new LogSlice(file, position, bytes, firstOffset, nextOffset, epochs);
    }

    /** Releases the file. A second call does nothing. */
    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            file.release();
        }
    }

    @Override
    public String toString() {
        return "slice of " + sizeInBytes + " bytes, offsets " + firstOffset + " to " + nextOffset;
    }
}
