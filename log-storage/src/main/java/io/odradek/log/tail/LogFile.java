package io.odradek.log.tail;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.Invariants;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.OpenFilesException;
import io.odradek.log.io.SharedFile;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A segment or an index as its log sees it: the file, followed by its {@link Tail}. The owner changes it through the log's
 * {@link WriteQueue}. While that defers, the file is opened by the first I/O thread that needs it. Any holder of
 * {@link #shared} may read it, overwrite corrupt bytes, and fsync what is written.
 */
public final class LogFile implements DiskFile {
    private final WriteQueue writes;
    private final Path path;
    private final Disk.Mode mode;
    private final SharedFile shared;
    private final AtomicReference<@Nullable DiskFile> handle = new AtomicReference<>();

    /** Null until a change is deferred. A truncation replaces it. */
    private volatile @Nullable Tail tail;

    private volatile DiskFile untilTruncation = new UntilTruncation();
    private volatile boolean truncating;
    private volatile boolean discarded;

    private LogFile(WriteQueue writes, Path path, Disk.Mode mode) {
        this.writes = writes;
        this.path = path;
        this.mode = mode;
        this.shared = new SharedFile(this, path);
    }

    /** The caller holds the first reference to {@link #shared}. */
    public static LogFile open(WriteQueue writes, Path path, Disk.Mode mode) throws IOException {
        var file = new LogFile(writes, path, mode);
        if (writes.defers()) {
            writes.beforeFileOpen();
        } else {
            var _ = file.handle(mode);
        }
        return file;
    }

    public SharedFile shared() {
        return shared;
    }

    /** The file without its tail. Blocks to open it, but does not create it: it may have been deleted. */
    public DiskFile handle() throws IOException {
        return handle(Disk.Mode.READ_WRITE);
    }

    private DiskFile handle(Disk.Mode how) throws IOException {
        if (handle.get() == null) {
            DiskFile opened = writes.disk().open(path, how);
            if (!handle.compareAndSet(null, opened)) {
                opened.close();
            }
        }
        return Objects.requireNonNull(handle.get());
    }

    // ------------------------------------------------------------------ for the owner

    private void submit(WriteQueue.Change change) throws IOException {
        writes.submit(this, Long.MAX_VALUE, change);
    }

    /** For a task that drains the queue before it uses the file. */
    public SharedFile opened() throws IOException {
        if (handle.get() == null) {
            submit(() -> handle(mode));
        }
        return shared;
    }

    /** For a read from this position on. Within {@link NonBlockingReader#tryRead}, an I/O thread opens the file first. */
    public SharedFile readable(long position) throws IOException {
        Tail current = tail;
        if ((handle.get() == null || truncating) && (current == null || position < current.start())) {
            NonBlockingReader.deferOnce(path, List.of(shared), () -> {
                if (truncating) {
                    writes.drain();
                }
                try {
                    var _ = handle();
                } catch (NoSuchFileException _) {
                    // Compaction may be replacing it. The retry reports a file that is really missing.
                }
            });
            reopenPrefetched();
        }
        return shared;
    }

    /** Opens nothing on an event loop, unless the log had to release its files since an I/O thread has opened this one. */
    private void reopenPrefetched() throws IOException {
        var _ = handle();
    }

    /** Creates the file, or empties what an interrupted change has left under its name. */
    public void create() throws IOException {
        restartTail(0);
        submit(() -> {
            if (handle(mode).size() > 0) {
                handle().truncate(0);
            }
        });
    }

    /** @param offset that of the first record; {@link Long#MAX_VALUE} for index entries */
    public void append(ByteBuffer src, long position, long offset) throws IOException {
        if (!writes.defers()) {
            writes.drain();
            restartTail(position);
            handle(mode).write(src, position);
            return;
        }
        Tail previous = tail;
        if (previous == null || (!previous.isIn(writes.memory()) && previous.unwrittenBytes() == 0)) {
            restartTail(position);
        }
        Tail target = Objects.requireNonNull(tail);
        long end = position + src.remaining();
        boolean records = offset < Long.MAX_VALUE;
        target.append(src, position, records);
        if (records) {
            writes.setNewest(target);
        }
        writes.submit(this, offset, () -> target.writeTo(handle(mode), end));
    }

    private void restartTail(long position) {
        Tail old = tail;
        Invariants.check(!hasUnwritten(), "a tail with unwritten bytes is replaced");
        tail = writes.defers() ? new Tail(writes.memory(), position) : null;
        if (old != null) {
            old.free();
        }
    }

    private boolean hasUnwritten() {
        return !isWritten(Long.MAX_VALUE);
    }

    /** Blocks if an append or a truncation of this file is queued. */
    @Override
    public void truncate(long size) throws IOException {
        if (hasUnwritten() || truncating) {
            writes.drain();
        }
        untilTruncation = new UntilTruncation();
        restartTail(size);
        truncating = writes.defers();
        submit(() -> {
            handle(mode).truncate(size);
            truncating = false;
        });
    }

    /** Fsyncs the file before any later change is applied. */
    public void syncInOrder() throws IOException {
        var _ = opened();
        submit(() -> {
            try {
                sync();
            } catch (DiskFullException | OpenFilesException e) {
                throw new IOException(e.getMessage(), e); // An fsync must not be repeated.
            }
        });
    }

    /** A view that ends with the next truncation, and so never has other bytes at a position. */
    public DiskFile untilTruncation() {
        return untilTruncation;
    }

    private final class UntilTruncation extends WrappedDisk.File {
        UntilTruncation() {
            super(LogFile.this);
        }

        @Override
        public int read(ByteBuffer dst, long position) throws IOException {
            int bytes = super.read(dst, position);
            return equals(untilTruncation) ? bytes : -1;
        }
    }

    /** Never asks beyond the tail's start, where an I/O thread may be changing the file. */
    @Override
    public boolean isCached(long position, int bytes) {
        Tail current = tail;
        long inFile = current == null ? bytes : Math.min(bytes, current.start() - position);
        DiskFile file = handle.get();
        return inFile <= 0 || (file != null && !truncating && file.isCached(position, (int) inFile));
    }

    // ------------------------------------------------------------------ for any holder

    /** Skips its queued changes, because it is being deleted. */
    public void discard() {
        discarded = true;
    }

    boolean isDiscarded() {
        return discarded;
    }

    @Override
    public int read(ByteBuffer dst, long position) throws IOException {
        Tail current = tail;
        if (current == null) {
            return handle().read(dst, position);
        }
        int copied = current.read(dst, position);
        if (copied >= 0) {
            return copied;
        }
        long inFile = current.start() - position;
        if (inFile <= 0) {
            return -1;
        }
        int limit = dst.limit();
        try {
            return handle().read(dst.limit(dst.position() + (int) Math.min(dst.remaining(), inFile)), position);
        } finally {
            dst.limit(limit);
        }
    }

    /** Sends bytes of the tail without a copy. Returns how many, or -1 if the tail does not have that position. */
    public int sendFromTail(long position, long bytesMax, WritableByteChannel target) throws IOException {
        Tail current = tail;
        return current == null ? -1 : current.lend(position, bytesMax, target::write);
    }

    /** Whether the file has all bytes below {@code position}. */
    public boolean isWritten(long position) {
        Tail current = tail;
        return current == null || current.written() >= Math.min(position, current.end());
    }

    @Override
    public boolean isBuffered(long position) {
        Tail current = tail;
        return current != null && current.holds(position);
    }

    @Override
    public void writeOut() throws IOException {
        writes.drain();
    }

    /** Bypasses the tail and the queue. */
    @Override
    public void write(ByteBuffer src, long position) throws IOException {
        handle().write(src, position);
    }

    @Override
    public void restore(ByteBuffer src, long position) throws IOException {
        handle().restore(src, position);
    }

    @Override
    public void write(ByteBuffer[] sources, long position) throws IOException {
        handle().write(sources, position);
    }

    /** The channel has only what {@link #isWritten}. */
    @Override
    public @Nullable FileChannel sendable() {
        DiskFile file = handle.get();
        return file == null ? null : file.sendable();
    }

    @Override
    public long size() throws IOException {
        Tail current = tail;
        return current == null ? handle().size() : current.end();
    }

    /** Covers only what is written: see {@link #writeOut}. */
    @Override
    public void sync() throws IOException {
        if (!discarded) {
            handle().sync();
        }
    }

    @Override
    public void close() throws IOException {
        Tail current = tail;
        if (current != null) {
            current.free();
        }
        DiskFile file = handle.get();
        if (file != null) {
            writes.close(file);
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
