package io.odradek.log.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/**
 * A {@link DiskFile} backed by one {@link FileChannel}; {@link #sync} is the fsync that makes writes durable. Reads are
 * positional and lock-free. Java has no positional gathering write, so only that operation moves the channel's
 * position, under a lock.
 */
final class NioFile implements DiskFile {
    /**
     * The JDK copies a heap buffer into a per-thread cached direct buffer of the same size. Larger writes are split
     * into chunks to keep that cache small.
     */
    private static final int HEAP_CHUNK_BYTES = 1 << 20;

    private final Path path;
    private final FileChannel channel;
    private final boolean writesAreDurable;
    private final Object gatherLock = new Object();
    private long channelPosition;

    /**
     * @param writesAreDurable whether the channel syncs every write (O_DSYNC)
     */
    NioFile(Path path, FileChannel channel, boolean writesAreDurable) {
        this.writesAreDurable = writesAreDurable;
        this.path = path;
        this.channel = channel;
    }

    @Override
    public int read(ByteBuffer dst, long position) throws IOException {
        try {
            return channel.read(dst, position);
        } catch (IOException e) {
            throw classify(e, "read at position " + position);
        }
    }

    /** Uses {@code mincore} on a mapping that is never accessed. */
    @Override
    public boolean isCached(long position, int bytes) {
        try (Arena arena = Arena.ofConfined()) {
            // Mapping beyond the end would extend the file.
            long available = Math.min(bytes, channel.size() - position);
            return available <= 0
                    || channel.map(FileChannel.MapMode.READ_ONLY, position, available, arena)
                            .isLoaded();
        } catch (IOException | UncheckedIOException | UnsupportedOperationException e) {
            return true;
        }
    }

    @Override
    public void write(ByteBuffer src, long position) throws IOException {
        int limit = src.limit();
        long at = position;
        try {
            while (src.position() < limit) {
                if (!src.isDirect()) {
                    src.limit(Math.min(limit, src.position() + HEAP_CHUNK_BYTES));
                }
                at += channel.write(src, at);
            }
        } catch (IOException e) {
            throw classify(e, "write at position " + at);
        } finally {
            src.limit(limit);
        }
    }

    @Override
    public void write(ByteBuffer[] sources, long position) throws IOException {
        if (sources.length == 1) {
            write(sources[0], position);
            return;
        }
        long remaining = 0;
        for (ByteBuffer source : sources) {
            remaining += source.remaining();
        }
        synchronized (gatherLock) {
            try {
                if (channelPosition != position) {
                    channel.position(position);
                    channelPosition = position;
                }
                while (remaining > 0) {
                    long written = channel.write(sources);
                    remaining -= written;
                    channelPosition += written;
                }
            } catch (IOException e) {
                channelPosition = -1;
                throw classify(e, "write at position " + position);
            }
        }
    }

    @Override
    public FileChannel sendable() {
        return channel;
    }

    @Override
    public void truncate(long size) throws IOException {
        try {
            synchronized (gatherLock) {
                channelPosition = -1; // FileChannel moves its position when it truncates below it
                channel.truncate(size);
            }
        } catch (IOException e) {
            throw classify(e, "truncate to size " + size);
        }
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void sync() throws IOException {
        try {
            if (!writesAreDurable) {
                channel.force(false);
            }
        } catch (IOException e) {
            throw syncFailed(path, e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /**
     * Never returns a {@link DiskFullException}, even for ENOSPC: the kernel may have dropped the pages that it could
     * not write, and the next fsync would succeed without them.
     */
    static IOException syncFailed(Path path, IOException e) {
        return new IOException("Failed to fsync " + path + ": " + e.getMessage(), e);
    }

    /** Adds the file name, which the JDK omits from errors on an open channel. */
    @SuppressWarnings("ReferenceEquality") // Tests whether the exception was replaced.
    private IOException classify(IOException e, String operation) {
        String message = String.valueOf(e.getMessage());
        IOException classified = SystemErrors.classify(path, e);
        if (classified != e) {
            return classified;
        }
        if (e instanceof FileSystemException || message.equals("null")) {
            return e; // already names the file, or (for a closed channel) its class is enough
        }
        return new IOException("Failed to " + operation + " in " + path + ": " + message, e);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
