package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * The interface for all file access. {@code NioDisk} is the real implementation; the tests' {@code SimDisk} loses
 * unsynced data in a crash, tears writes, flips bits, fills up, stalls and fails.
 *
 * <p>Thread-safe: calls on different files may run concurrently. Every method that touches the device throws
 * {@link IOException}. A failed fsync ({@link DiskFile#sync}) is fatal for its log directory and must never be retried,
 * because the kernel may have dropped the dirty pages.
 */
public interface Disk {

    /** How {@link #open} treats the file. */
    enum Mode {
        /** The file must exist; writes fail. */
        READ,
        /** The file must exist. */
        READ_WRITE,
        /** The file is created when missing. */
        CREATE,
        /**
         * The file must exist. It is write-only: each write covers whole blocks of {@link #BLOCK_BYTES}, comes from a
         * heap buffer or an aligned direct one, and is synced immediately. The implementation may therefore use direct
         * I/O.
         */
        BLOCKS
    }

    int BLOCK_BYTES = 4096;

    DiskFile open(Path path, Mode mode) throws IOException;

    boolean exists(Path path) throws IOException;

    /**
     * The entries of {@code directory}, sorted by name; empty when the directory does not exist.
     */
    List<Path> list(Path directory) throws IOException;

    boolean isDirectory(Path path) throws IOException;

    void createDirectories(Path directory) throws IOException;

    /** Replaces {@code to} atomically. Durable only after {@link #syncDirectory} of the parent. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file or an empty directory; does nothing if it does not exist. */
    void delete(Path path) throws IOException;

    /** Fsyncs {@code directory}, which makes creations, renames and deletions in it durable. */
    void syncDirectory(Path directory) throws IOException;

    /**
     * Returns the modification time of {@code file} in milliseconds since the epoch; empty if the disk does not record
     * it.
     */
    default OptionalLong writtenMs(Path file) throws IOException {
        return OptionalLong.empty();
    }

    /** Bytes that can still be written on the file system that holds {@code path}. */
    long usableBytes(Path path) throws IOException;

    /** Returns the capacity of the file system that holds {@code path}; 0 if unknown. */
    default long totalBytes(Path path) throws IOException {
        return 0;
    }
}
