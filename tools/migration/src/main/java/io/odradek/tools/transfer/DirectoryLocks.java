package io.odradek.tools.transfer;

import io.odradek.log.io.DirectoryLock;
import io.odradek.tools.cli.CommandException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds file locks that keep nodes and other commands out of log directories until it is closed. Confined to one
 * thread.
 */
public final class DirectoryLocks implements AutoCloseable {

    private final List<Closeable> held = new ArrayList<>();

    /** Creates no file: a directory without a lock file has no running node. */
    public void lockShared(List<Path> directories) throws IOException {
        for (Path directory : directories) {
            Path file = directory.resolve(DirectoryLock.FILE_NAME);
            if (Files.exists(file)) {
                FileChannel channel = FileChannel.open(file);
                held.add(channel);
                if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                    throw inUse(directory);
                }
            }
        }
    }

    public void lockExclusive(Path directory) throws IOException {
        DirectoryLock lock = DirectoryLock.tryLock(directory).orElseThrow(() -> inUse(directory));
        held.add(lock::close);
    }

    private static CommandException inUse(Path directory) {
        return new CommandException("The directory %s is in use: stop the node that runs on it.".formatted(directory));
    }

    @Override
    public void close() throws IOException {
        for (Closeable lock : held) {
            lock.close();
        }
    }
}
