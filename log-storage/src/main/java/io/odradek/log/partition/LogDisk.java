package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import io.odradek.log.tail.WriteQueue;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The disk of one log. It tells the log's owner about every file that is opened, and fsyncs the log's state file along
 * with its directory. Thread-safe.
 */
final class LogDisk extends WrappedDisk {
    final WriteQueue writes = new WriteQueue(this);
    final ReplicaStateFile state;
    final Path directory;
    private volatile Runnable listener = () -> {};

    LogDisk(Disk delegate, Path directory) {
        super(delegate);
        this.directory = directory;
        this.state = new ReplicaStateFile(delegate, directory, writes);
    }

    /** See {@link PartitionLog#beforeFileOpen}. */
    void setListener(Runnable newListener) {
        listener = newListener;
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        listener.run();
        return super.open(path, mode);
    }

    @Override
    public void syncDirectory(Path path) throws IOException {
        if (path.equals(directory)) {
            state.syncWithDirectory();
        } else {
            super.syncDirectory(path);
        }
    }

    /** Fsyncs the log's directory before any later change of its files. Confined to the log. */
    void syncInOrder() throws IOException {
        writes.submit(state::syncWithDirectory);
    }

    /** Deletes a file after the earlier changes. Confined to the log. */
    void deleteInOrder(Path path) throws IOException {
        writes.submit(() -> delete(path));
    }
}
