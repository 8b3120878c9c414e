package io.odradek.testkit.node.fault;

import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The disk of one incarnation of a broker. It blocks changes while the broker is paused, and rejects them once the
 * broker has ended. What was written before stays, as the page cache keeps it when a process is killed.
 *
 * <p>A full disk is one that records have filled: only what {@link LogDirSpace} withholds is left, so the broker
 * can still restart and store consumer offsets. Thread-safe.
 */
final class FaultyDisk extends WrappedDisk {
    private static final Logger LOG = LoggerFactory.getLogger(FaultyDisk.class);

    private interface Change {
        void run() throws IOException;
    }

    private final PauseSwitch pause;
    private final BooleanSupplier full;
    private final Set<FaultyFile> openFiles = ConcurrentHashMap.newKeySet();

    /** Changes share this lock, so that {@link #detach} can wait for them. */
    private final ReadWriteLock changes = new ReentrantReadWriteLock();

    private boolean detached;

    FaultyDisk(Disk disk, PauseSwitch pause, BooleanSupplier full) {
        super(disk);
        this.pause = pause;
        this.full = full;
    }

    /** Waits for the changes in progress, and rejects all later ones. */
    void detach() {
        changes.writeLock().lock();
        try {
            detached = true;
        } finally {
            changes.writeLock().unlock();
        }
    }

    /** Detaches, and closes the files that are still open, as the operating system does when a process exits. */
    void closeFiles() {
        detach();
        for (FaultyFile file : openFiles) {
            try {
                file.close();
            } catch (IOException e) {
                LOG.warn("Failed to close {}: {}", file, e.getMessage());
            }
        }
    }

    private void change(Change change) throws IOException {
        pause.awaitResume();
        changes.readLock().lock();
        try {
            if (detached) {
                throw new IOException("The broker has ended");
            }
            change.run();
        } finally {
            changes.readLock().unlock();
        }
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        FaultyFile[] opened = new FaultyFile[1];
        change(() -> {
            opened[0] = new FaultyFile(super.open(path, mode));
            openFiles.add(opened[0]);
        });
        return opened[0];
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        change(() -> super.createDirectories(directory));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        change(() -> super.rename(from, to));
    }

    @Override
    public void delete(Path path) throws IOException {
        change(() -> super.delete(path));
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        long usable = super.usableBytes(path);
        return full.getAsBoolean() ? Math.min(usable, LogDirSpace.withheldBytes(totalBytes(path))) : usable;
    }

    private final class FaultyFile extends WrappedDisk.File {

        FaultyFile(DiskFile file) {
            super(file);
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {

            change(() -> super.write(source, position));
        }

        @Override
        public void write(ByteBuffer[] sources, long position) throws IOException {

            change(() -> super.write(sources, position));
        }

        @Override
        public void truncate(long size) throws IOException {
            change(() -> super.truncate(size));
        }

        @Override
        public void close() throws IOException {
            openFiles.remove(this);
            super.close();
        }
    }
}
