package io.odradek.it.disk;

import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** A real file whose changes are copied to the store when it is fsynced. */
final class PowerLossFile extends WrappedDisk.File {
    private static final int COPY_CHUNK_BYTES = 1 << 18;

    private final Inode.File entry;
    private final Path durable;

    PowerLossFile(DiskFile real, Inode.File entry, Path durable) {
        super(real);
        this.entry = entry;
        this.durable = durable;
    }

    @Override
    public void write(ByteBuffer src, long position) throws IOException {
        int bytes = src.remaining();
        try {
            super.write(src, position);
        } finally {
            // A failed write may still have written some of its bytes.
            entry.unsynced().wrote(position, position + bytes);
        }
    }

    @Override
    public void write(ByteBuffer[] sources, long position) throws IOException {
        long bytes = 0;
        for (ByteBuffer source : sources) {
            bytes += source.remaining();
        }
        try {
            super.write(sources, position);
        } finally {
            entry.unsynced().wrote(position, position + bytes);
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        super.truncate(size);
        entry.unsynced().truncate(size);
    }

    /** Also performs the real fsync, so that a hung disk blocks the caller. */
    @Override
    public void sync() throws IOException {
        synchronized (entry) {
            UnsyncedChanges.Changes changes = entry.unsynced().take();
            super.sync();
            if (!changes.isEmpty()) {
                store(changes);
            }
        }
    }

    private void store(UnsyncedChanges.Changes changes) throws IOException {
        try (var out = FileChannel.open(durable, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (changes.isTruncated()) {
                out.truncate(changes.truncate());
            }
            for (Map.Entry<Long, Long> range : changes.written().entrySet()) {
                copy(range.getKey(), range.getValue(), out);
            }
        }
    }

    private void copy(long from, long to, FileChannel out) throws IOException {
        var buffer = ByteBuffer.allocate((int) Math.min(to - from, COPY_CHUNK_BYTES));
        for (long at = from; at < to; ) {
            buffer.clear().limit((int) Math.min(to - at, buffer.capacity()));
            if (read(buffer, at) <= 0) {
                return; // The file was truncated in the meantime.
            }
            buffer.flip();
            while (buffer.hasRemaining()) {
                at += out.write(buffer, at);
            }
        }
    }
}
