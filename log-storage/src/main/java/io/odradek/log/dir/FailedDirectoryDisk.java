package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import io.odradek.log.io.InterceptedDisk;
import java.io.IOException;
import java.nio.file.Path;

/** Repeats the failure of a directory's probe to the code that opens the directory, which takes it offline. Thread-safe. */
public final class FailedDirectoryDisk extends InterceptedDisk {
    private final Path failed;
    private final IOException cause;

    public FailedDirectoryDisk(Disk disk, Path failed, IOException cause) {
        super(disk);
        this.failed = failed;
        this.cause = cause;
    }

    @Override
    protected void before(Call call, Path path) throws IOException {
        if (path.startsWith(failed)) {
            throw new IOException(cause.getMessage(), cause);
        }
    }
}
