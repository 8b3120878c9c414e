package io.odradek.log.tail;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SharedFile;
import io.odradek.log.io.WrappedDisk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A disk that keeps the latest bytes of each segment in a {@link TailBuffer}, within a budget. Like the page cache, a buffer belongs
 * to the file: all handles share it, each fsync writes it first, and it outlives them while it has unwritten bytes. Unlike
 * the page cache, it ends with the process, and other processes do not see it. All access to a log directory, including
 * the journal's, must therefore use one instance.
 *
 * <p>Thread-safe. The monitor guards the names, and is never held during I/O.
 */
public final class TailBufferDisk extends WrappedDisk {
    /** The interval of sweeps, and so the time for which a segment's file may lack appended bytes. */
    public static final long SWEEP_NANOS = 100_000_000;

    /** A buffer grows by at most this fraction (1/n) of the free budget, so that many share it. */
    private static final int GROWTH_DIVISOR = 32;

    private final AtomicLong freeBytes;
    private final boolean defers;
    private final Executor later;

    /** The open segments, sorted by path. */
    private final NavigableMap<String, Entry> entries = new TreeMap<>();

    /** By log directory, so that a hung disk delays only its own segments. */
    private final Map<Optional<Path>, Sweeper> sweepers = new HashMap<>();

    private static final class Entry {
        final Sweeper sweeper;
        final TailBuffer buffer;
        String name;
        int files;

        Entry(Sweeper sweeper, TailBuffer buffer, String name) {
            this.sweeper = sweeper;
            this.buffer = buffer;
            this.name = name;
        }
    }

    /**
     * @param defers whether writes may wait for a sweep; otherwise the buffers only serve reads
     * @param later runs a task on an I/O thread after {@link #SWEEP_NANOS}; called on any thread
     */
    public TailBufferDisk(Disk delegate, long budgetBytes, boolean defers, Executor later) {
        super(delegate);
        this.freeBytes = new AtomicLong(budgetBytes);
        this.defers = defers;
        this.later = later;
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        DiskFile file = super.open(path, mode);
        if (!path.toString().endsWith(SegmentFiles.LOG)) {
            return file;
        }
        Entry entry = acquire(path);
        var shared = new SharedFile(new File(file) {
            @Override
            public void close() throws IOException {
                release(entry);
                super.close();
            }
        });
        return new Handle(shared, entry.buffer, mode);
    }

    private synchronized Entry acquire(Path path) {
        Entry entry = entries.computeIfAbsent(path.toString(), name -> {
            Sweeper sweeper = sweepers.computeIfAbsent(
                    Optional.ofNullable(path.getParent()).map(Path::getParent), Sweeper::new);
            sweeper.segments++;
            return new Entry(sweeper, new TailBuffer(sweeper, defers), name);
        });
        entry.files++;
        return entry;
    }

    private synchronized void release(Entry entry) {
        if (--entry.files == 0) {
            entries.remove(entry.name, entry);
            entry.buffer.free();
            if (--entry.sweeper.segments == 0) {
                sweepers.remove(entry.sweeper.directory);
            }
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        super.rename(from, to);
        synchronized (this) {
            forget(to);
            String source = from.toString();
            for (Entry entry : List.copyOf(
                    entries.subMap(source, source + Character.MAX_VALUE).values())) {
                if (from.getFileSystem().getPath(entry.name).startsWith(from)) {
                    entries.remove(entry.name);
                    entry.name = to + entry.name.substring(source.length());
                    entries.put(entry.name, entry);
                }
            }
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        super.delete(path);
        forget(path);
    }

    private synchronized void forget(Path path) {
        @Nullable Entry entry = entries.remove(path.toString());
        if (entry != null) {
            entry.buffer.markDeleted();
        }
    }

    /** Excludes what the buffers of all directories have yet to write. */
    @Override
    public long usableBytes(Path path) throws IOException {
        List<Sweeper> all;
        synchronized (this) {
            all = List.copyOf(sweepers.values());
        }
        long unwritten = all.stream()
                .flatMap(sweeper -> sweeper.buffers().stream())
                .mapToLong(TailBuffer::unwrittenBytes)
                .sum();
        return Math.max(0, super.usableBytes(path) - unwritten);
    }

    /** Sweeps the buffers of one log directory, while any has memory. Its monitor is taken last. */
    private final class Sweeper implements TailBuffer.Owner {
        private final Set<TailBuffer> buffers = new LinkedHashSet<>();
        private final Optional<Path> directory;
        private boolean scheduled;

        /** The open segments; guarded by the disk's monitor. */
        private int segments;

        Sweeper(Optional<Path> directory) {
            this.directory = directory;
        }

        @Override
        public boolean charge(int bytes) {
            long needed = (long) bytes * GROWTH_DIVISOR;
            return freeBytes.getAndUpdate(free -> needed <= free ? free - bytes : free) >= needed;
        }

        @Override
        public void setSwept(TailBuffer buffer, boolean swept) {
            synchronized (this) {
                var _ = swept ? buffers.add(buffer) : buffers.remove(buffer);
            }
            schedule();
        }

        synchronized List<TailBuffer> buffers() {
            return List.copyOf(buffers);
        }

        private synchronized void schedule() {
            if (!scheduled && !buffers.isEmpty()) {
                scheduled = true;
                later.execute(this::sweep);
            }
        }

        private void sweep() {
            buffers().forEach(TailBuffer::sweep);
            synchronized (this) {
                scheduled = false;
                schedule();
            }
        }
    }

    private static final class Handle extends File {
        private final SharedFile shared;
        private final TailBuffer buffer;
        private final boolean writable;
        private final AtomicBoolean closed = new AtomicBoolean();

        Handle(SharedFile shared, TailBuffer buffer, Mode mode) {
            super(shared.file());
            this.shared = shared;
            this.buffer = buffer;
            this.writable = mode != Mode.READ;
        }

        @Override
        public int read(ByteBuffer dst, long position) throws IOException {
            return buffer.read(shared.file(), dst, position);
        }

        @Override
        public boolean isBuffered(long position) {
            return buffer.holds(position);
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            if (!writable || closed.get()) {
                throw new IOException(this + " is not open for writing");
            }
            buffer.write(shared, src, position);
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {
            long at = position;
            for (ByteBuffer source : sources) {
                int bytes = source.remaining();
                write(source, at);
                at += bytes;
            }
        }

        @Override
        public void writeOut() throws IOException {
            buffer.writeOut();
        }

        @Override
        public @Nullable FileChannel sendable() {
            return tryWriteOut() ? super.sendable() : null;
        }

        @Override
        public void truncate(long size) throws IOException {
            buffer.truncate(shared.file(), size);
        }

        @Override
        public long size() throws IOException {
            return buffer.size(shared.file());
        }

        @Override
        public void sync() throws IOException {
            buffer.writeOut();
            super.sync();
        }

        @Override
        public void close() throws IOException {
            if (!closed.getAndSet(true)) {
                var _ = writable && tryWriteOut();
                shared.release();
            }
        }

        /** A failure loses nothing, and the next append or fsync reports it. */
        private boolean tryWriteOut() {
            try {
                buffer.writeOut();
                return true;
            } catch (IOException e) {
                return false;
            }
        }
    }
}
