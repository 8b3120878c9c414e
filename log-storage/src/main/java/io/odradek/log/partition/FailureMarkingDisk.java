package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * Leaves a {@link FailedFlushMarker} in a log directory as soon as an fsync fails there, on the same thread: the process may be killed
 * while the failure's report waits behind other work for a bad disk. Thread-safe.
 */
public final class FailureMarkingDisk extends WrappedDisk {
    private final List<Path> logDirectories;

    public FailureMarkingDisk(Disk delegate, Collection<Path> logDirectories) {
        super(delegate);
        this.logDirectories = List.copyOf(logDirectories);
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        DiskFile file = super.open(path, mode);
        // The marker makes the next start rewrite segments. The journal's blocks are replayed into them in any case.
        return mode == Mode.BLOCKS ? file : new MarkingFile(file, path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try {
            super.syncDirectory(directory);
        } catch (IOException e) {
            throw LogException.categoryOf(e) == LogException.Category.FAILED ? marked(directory, e) : e;
        }
    }

    private IOException marked(Path path, IOException failure) {
        for (Path directory : logDirectories) {
            if (path.startsWith(directory)) {
                try {
                    FailedFlushMarker.create(this, directory);
                } catch (IOException e) {
                    // It is tried again when the directory goes offline.
                    failure.addSuppressed(e);
                }
            }
        }
        return failure;
    }

    private final class MarkingFile extends File {
        private final Path path;

        MarkingFile(DiskFile delegate, Path path) {
            super(delegate);
            this.path = path;
        }

        @Override
        public void sync() throws IOException {
            try {
                super.sync();
            } catch (IOException e) {
                throw marked(path, e);
            }
        }
    }
}
