package io.odradek.log.partition;

import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A read-only file whose content is a buffer. Thread-safe, because the buffer never changes; it can only be revoked. */
final class MemoryFile implements DiskFile {
    private final int size;
    private final Runnable onClose;
    private final AtomicInteger accesses = new AtomicInteger();
    private volatile @Nullable ByteBuffer content;

    MemoryFile(ByteBuffer content, Runnable onClose) {
        this.content = content.slice();
        this.size = content.remaining();
        this.onClose = onClose;
    }

    /** Null once it is revoked. */
    @Nullable
    ByteBuffer slice(long position, int bytes) {
        accesses.incrementAndGet();
        @Nullable ByteBuffer all = content;
        return all == null ? null : all.slice((int) position, bytes);
    }

    int accesses() {
        return accesses.get();
    }

    void revoke() {
        content = null;
    }

    @Override
    public int read(ByteBuffer dst, long position) throws IOException {
        if (position >= size()) {
            return -1;
        }
        int bytes = (int) Math.min(dst.remaining(), size() - position);
        @Nullable ByteBuffer part = slice(position, bytes);
        if (part == null) {
            throw new IOException("The remote records were evicted from the cache before they were read");
        }
        dst.put(part);
        return bytes;
    }

    @Override
    public void write(ByteBuffer src, long position) {
        throw new UnsupportedOperationException("read-only");
    }

    @Override
    public void write(ByteBuffer[] sources, long position) {
        throw new UnsupportedOperationException("read-only");
    }

    @Override
    public @Nullable FileChannel sendable() {
        return null;
    }

    @Override
    public void truncate(long size) {
        throw new UnsupportedOperationException("read-only");
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public void sync() {}

    @Override
    public void close() {
        content = null; // Its owner may now reuse the memory.
        onClose.run();
    }
}
