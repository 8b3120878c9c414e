package io.odradek.log.partition;

import io.odradek.log.io.DiskFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/** A read-only file whose content is a buffer. Thread-safe, because the buffer never changes. */
final class MemoryFile implements DiskFile {
    private final ByteBuffer content;
    private final Runnable onClose;

    MemoryFile(ByteBuffer content, Runnable onClose) {
        this.content = content.slice();
        this.onClose = onClose;
    }

    ByteBuffer slice(long position, int bytes) {
        return content.slice((int) position, bytes);
    }

    @Override
    public int read(ByteBuffer dst, long position) {
        if (position >= size()) {
            return -1;
        }
        int bytes = (int) Math.min(dst.remaining(), size() - position);
        dst.put(slice(position, bytes));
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
        return content.limit();
    }

    @Override
    public void sync() {}

    @Override
    public void close() {
        onClose.run();
    }
}
