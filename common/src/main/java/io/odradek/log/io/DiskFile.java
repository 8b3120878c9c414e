package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An open file with positional reads and writes, so that many threads can read it while its single owner writes. */
public interface DiskFile extends AutoCloseable {

    /**
     * Reads up to {@code dst.remaining()} bytes; returns how many, or -1 at the end of the file.
     */
    int read(ByteBuffer dst, long position) throws IOException;

    /**
     * Returns whether these bytes, up to the end of the file, are in the page cache; true if that cannot be determined.
     * Only the owner may call it, and the file must not be truncated meanwhile.
     */
    default boolean isCached(long position, int bytes) {
        return true;
    }

    /** Returns whether the bytes from this position to the end of the last write are in this process's own memory. */
    default boolean isBuffered(long position) {
        return false;
    }

    /** Passes the writes that this process has buffered to the operating system. Unlike {@link #sync}, it may be retried. */
    default void writeOut() throws IOException {}

    /** Writes every remaining byte of {@code src}. */
    void write(ByteBuffer src, long position) throws IOException;

    /** Writes bytes that a log has already accepted, and that a limit on new ones must therefore not refuse. */
    default void restore(ByteBuffer src, long position) throws IOException {
        write(src, position);
    }

    /**
     * Writes every remaining byte of every buffer, in order, with as few system calls as it can.
     */
    void write(ByteBuffer[] sources, long position) throws IOException;

    /** Returns whether the calling thread is an event loop that may call {@link #startWrite}. Wrappers must opt in. */
    default boolean canStartWrite() {
        return false;
    }

    /**
     * Starts a write and its fsync in a file of {@link Disk.Mode#BLOCKS}, without blocking.
     *
     * @param done told on the calling event loop whether all of it is durable. If not, {@link #write} can repeat it, and reports the
     *     cause. Until then, the file must stay open and the buffer unchanged.
     */
    default void startWrite(ByteBuffer src, long position, Consumer<Boolean> done) {
        done.accept(false);
    }

    /**
     * Returns the channel for zero-copy transfer (sendfile), or null if the data must go through {@link #read}. The
     * caller may only read from it, and must not close it.
     */
    @Nullable
    FileChannel sendable();

    void truncate(long size) throws IOException;

    long size() throws IOException;

    /** Fsyncs the file (fdatasync): on return, everything written so far survives a power loss. */
    void sync() throws IOException;

    @Override
    void close() throws IOException;
}
