package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.file.Path;

/** The disk of one log, which tells the log's owner about every file that is opened. Thread-safe. */
final class ObservedDisk extends WrappedDisk {
    private volatile Runnable listener = () -> {};

    ObservedDisk(Disk delegate) {
        super(delegate);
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
}
