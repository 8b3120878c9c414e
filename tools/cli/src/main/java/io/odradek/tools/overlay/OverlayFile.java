package io.odradek.tools.overlay;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A file of an {@link OverlayDisk}: an unchanged prefix of the original, and a tail in a temporary file. Truncating a segment and
 * appending to it therefore copies nothing. Holds no descriptor between calls.
 */
final class OverlayFile implements DiskFile {
    private static final Disk SCRATCH_DISK = new NioDisk();
    private static final int CHUNK_BYTES = 64 << 10;

    /** Creates an empty temporary file. */
    interface TempFileFactory {
        Path newFile() throws IOException;
    }

    private final Disk underlying;
    private final Path original;
    private final TempFileFactory tempFiles;

    /** Sparse: the bytes from {@link #prefixBytes} on, at their own positions. */
    private @Nullable Path tail;

    private long prefixBytes;
    private long size;
    private boolean changed;

    OverlayFile(Disk underlying, Path original, long size, TempFileFactory tempFiles) {
        this.underlying = underlying;
        this.original = original;
        this.prefixBytes = size;
        this.size = size;
        this.tempFiles = tempFiles;
    }

    static OverlayFile empty(Disk underlying, Path name, TempFileFactory tempFiles) {
        var file = new OverlayFile(underlying, name, 0, tempFiles);
        file.changed = true;
        return file;
    }

    boolean isSameAs(Path path) {
        return !changed && original.equals(path);
    }

    private DiskFile openTail() throws IOException {
        if (tail == null) {
            tail = tempFiles.newFile();
        }
        return SCRATCH_DISK.open(tail, Disk.Mode.READ_WRITE);
    }

    @Override
    public int read(ByteBuffer dst, long position) throws IOException {
        long at = position;
        while (dst.hasRemaining() && at < size) {
            boolean inPrefix = at < prefixBytes;
            int length = (int) Math.min(dst.remaining(), (inPrefix ? prefixBytes : size) - at);
            try (DiskFile file = inPrefix ? underlying.open(original, Disk.Mode.READ) : openTail()) {
                int read = file.read(dst.slice(dst.position(), length), at);
                if (read < 0) {
                    throw new EOFException(original + " shrank while it was read");
                }
                dst.position(dst.position() + read);
                at += read;
            }
        }
        return position >= size ? -1 : (int) (at - position);
    }

    @Override
    public void write(ByteBuffer src, long position) throws IOException {
        if (!src.hasRemaining()) {
            return;
        }
        long end = position + src.remaining();
        try (DiskFile file = openTail()) {
            for (long at = end; at < prefixBytes; at += CHUNK_BYTES) {
                ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, prefixBytes - at));
                read(chunk, at);
                file.write(chunk.flip(), at);
            }
            file.write(src, position);
        }
        prefixBytes = Math.min(prefixBytes, position);
        size = Math.max(size, end);
        changed = true;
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
    public void truncate(long newSize) throws IOException {
        if (newSize < size) {
            try (DiskFile file = openTail()) {
                file.truncate(newSize);
            }
            prefixBytes = Math.min(prefixBytes, newSize);
            size = newSize;
            changed = true;
        }
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public @Nullable FileChannel sendable() {
        return null;
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}

    @Override
    public String toString() {
        return original.toString();
    }
}
