package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.file.Path;

/** A disk on which the files with one suffix claim a size of 10 GiB. */
final class OversizedFiles extends WrappedDisk {
    private final String suffix;

    OversizedFiles(Disk disk, String suffix) {
        super(disk);
        this.suffix = suffix;
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        DiskFile file = super.open(path, mode);
        if (!path.toString().endsWith(suffix)) {
            return file;
        }
        return new WrappedDisk.File(file) {
            @Override
            public long size() {
                return 10L << 30;
            }
        };
    }
}
