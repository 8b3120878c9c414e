package io.odradek.log.io;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A hard-linked file of a {@link LinkedDisk}. It is opened read-only and replaced by a private copy on the first
 * modification. Thread-safe: one thread copies while readers continue.
 */
final class LinkedFile implements DiskFile {

    /** Callbacks into the disk that opened the file. */
    interface Owner {
        /** Durably replaces the file with {@code copy}. */
        void replaceWithCopy(Path copy) throws IOException;

        void closed(LinkedFile file);
    }

    private static final int CHUNK_BYTES = 1 << 20;

    private final Disk disk;
    private final Path path;
    private final long length;
    private final Owner owner;
    private final DiskFile shared;
    private final AtomicInteger refCount = new AtomicInteger(1);
    private volatile @Nullable DiskFile privateCopy;

    LinkedFile(Disk disk, Path path, long length, Owner owner) throws IOException {
        this.disk = disk;
        this.path = path;
        this.length = length;
        this.owner = owner;
        this.shared = disk.open(path, Disk.Mode.READ);
    }

    /** Adds a reference. Returns false if the last reference was already closed. */
    boolean retain() {
        return refCount.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Returns a handle for one reference. Closing it is idempotent. */
    DiskFile handle() {
        AtomicBoolean closed = new AtomicBoolean();
        return new WrappedDisk.File(this) {
            @Override
            public void close() throws IOException {
                if (closed.compareAndSet(false, true)) {
                    super.close();
                }
            }
        };
    }

    private DiskFile current() {
        return Objects.requireNonNullElse(privateCopy, shared);
    }

    @Override
    public int read(ByteBuffer dst, long position) throws IOException {
        DiskFile copy = privateCopy;
        if (copy != null) {
            return copy.read(dst, position);
        }
        if (position >= length) {
            return -1;
        }
        int limit = dst.limit();
        try {
            return shared.read(
                    dst.limit(dst.position() + (int) Math.min(dst.remaining(), length - position)), position);
        } finally {
            dst.limit(limit);
        }
    }

    @Override
    public boolean isCached(long position, int bytes) {
        return current().isCached(position, bytes);
    }

    @Override
    public long size() throws IOException {
        DiskFile copy = privateCopy;
        return copy != null ? copy.size() : Math.min(length, shared.size());
    }

    @Override
    public void write(ByteBuffer src, long position) throws IOException {
        copyOnWrite(Long.MAX_VALUE).write(src, position);
    }

    @Override
    public void write(ByteBuffer[] sources, long position) throws IOException {
        copyOnWrite(Long.MAX_VALUE).write(sources, position);
    }

    @Override
    public void truncate(long size) throws IOException {
        if (size < size()) {
            copyOnWrite(size).truncate(size);
        }
    }

    private synchronized DiskFile copyOnWrite(long bytesMax) throws IOException {
        DiskFile copy = privateCopy;
        if (copy != null) {
            return copy;
        }
        Path temporary = path.resolveSibling(path.getFileName() + ".copy.tmp");
        copy = disk.open(temporary, Disk.Mode.CREATE);
        try {
            fill(copy, Math.min(bytesMax, size()));
            owner.replaceWithCopy(temporary);
        } catch (IOException e) {
            copy.close();
            disk.delete(temporary);
            throw e;
        }
        privateCopy = copy;
        return copy;
    }

    private void fill(DiskFile copy, long bytes) throws IOException {
        copy.truncate(0);
        ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, bytes));
        for (long at = 0; at < bytes; at += chunk.limit()) {
            if (shared.read(chunk.clear().limit((int) Math.min(CHUNK_BYTES, bytes - at)), at) < 0) {
                throw new EOFException(path + " shrank while it was copied");
            }
            copy.write(chunk.flip(), at);
        }
        copy.sync();
    }

    @Override
    public @Nullable FileChannel sendable() {
        return current().sendable();
    }

    @Override
    public void sync() throws IOException {
        current().sync();
    }

    @Override
    public void close() throws IOException {
        if (refCount.decrementAndGet() == 0) {
            owner.closed(this);
            try (DiskFile _ = privateCopy) {
                shared.close();
            }
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
