package io.odradek.log.io;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;

/**
 * An exclusive lock on a directory, held on its {@code .lock} file as in Apache Kafka. The operating system releases it
 * when the process exits, even after a crash.
 */
public final class DirectoryLock implements AutoCloseable {
    public static final String FILE_NAME = ".lock";

    private final FileChannel channel;

    private DirectoryLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Locks {@code directory}, which must exist. Returns empty if another process, or another node in this one, holds
     * the lock.
     */
    @SuppressWarnings("UnusedVariable") // Closing the channel releases the lock.
    public static Optional<DirectoryLock> tryLock(Path directory) throws IOException {
        Path file = directory.resolve(FILE_NAME);
        FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFiles.Access.OWNER.ofFile(file));
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return Optional.of(new DirectoryLock(channel));
            }
        } catch (OverlappingFileLockException another) {
            // Held within this process; reported below.
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        channel.close();
        return Optional.empty();
    }

    /** Whether {@code directory} can be written to. */
    public static boolean isWritable(Path directory) {
        return Files.isWritable(directory);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
