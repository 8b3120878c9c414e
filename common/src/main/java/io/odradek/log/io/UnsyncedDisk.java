package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The real file system without fsync. A test cluster's data only has to survive the death of a broker, which the page
 * cache does, and never that of the machine.
 */
public final class UnsyncedDisk extends WrappedDisk {
    public UnsyncedDisk() {
        super(new NioDisk());
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        return new UnsyncedFile(super.open(path, mode == Mode.BLOCKS ? Mode.READ_WRITE : mode));
    }

    @Override
    public void syncDirectory(Path directory) {}

    private static final class UnsyncedFile extends File {
        UnsyncedFile(DiskFile file) {
            super(file);
        }

        @Override
        public void sync() {}
    }
}
