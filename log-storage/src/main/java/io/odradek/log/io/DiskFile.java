package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/**
 * An open file. Reads and writes name their position, so one file may be read by many threads while
 * its one owner writes.
 */
public interface DiskFile extends AutoCloseable {

    /**
     * Reads up to {@code dst.remaining()} bytes; returns how many, or -1 at the end of the file.
     */
    int read(ByteBuffer dst, long position) throws IOException;

    /**
     * Whether to read these bytes, as far as the file has them, would not wait for the disk; true where that cannot be
     * told. Only for the one owner: nobody may shorten the file meanwhile.
     */
    default boolean isCached(long position, int bytes) {
        return true;
    }

    /** Writes every remaining byte of {@code src}. */
    void write(ByteBuffer src, long position) throws IOException;

    /**
     * Writes every remaining byte of every buffer, in order, with as few system calls as it can.
     */
    void write(ByteBuffer[] sources, long position) throws IOException;

    /**
     * The file for the operating system to send by itself (sendfile), or null where {@link #read}
     * is more than that. Only to read from, and never to close.
     */
    @Nullable
    FileChannel sendable();

    void truncate(long size) throws IOException;

    long size() throws IOException;

    /** Returns once everything written so far survives a power cut (fdatasync). */
    void sync() throws IOException;

    @Override
    void close() throws IOException;
}
