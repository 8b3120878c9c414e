package io.odradek.it.explain;

import io.odradek.it.disk.FailingDisk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A {@link FailingDisk} with two more faults. Next to a log directory {@code X}, the file {@code X.room} holds the free
 * bytes, and {@code X.slow} the milliseconds that an fsync takes. It reports a size of 100 GiB, whatever the real disk
 * has.
 */
public final class DegradedDisk extends WrappedDisk {
    private static final long TOTAL_BYTES = 100L << 30;

    public DegradedDisk() {
        super(new FailingDisk());
    }

    private static long marker(Path path, String suffix, long fallback) {
        for (Path at = path; at != null; at = at.getParent()) {
            Path marker = Path.of(at + suffix);
            if (Files.exists(marker)) {
                try {
                    return Long.parseLong(Files.readString(marker));
                } catch (IOException | NumberFormatException e) {
                    // The marker file is being written or removed.
                    return fallback;
                }
            }
        }
        return fallback;
    }

    @Override
    public long totalBytes(Path path) {
        return TOTAL_BYTES;
    }

    @Override
    public long usableBytes(Path path) {
        return marker(path, ".room", TOTAL_BYTES / 2);
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        return new WrappedDisk.File(super.open(path, mode)) {
            @Override
            public void write(ByteBuffer source, long position) throws IOException {
                requireSpace();
                super.write(source, position);
            }

            @Override
            public void write(ByteBuffer[] sources, long position) throws IOException {
                requireSpace();
                super.write(sources, position);
            }

            private void requireSpace() throws IOException {
                if (usableBytes(path) == 0) {
                    throw new DiskFullException(path, "No space left on device", null);
                }
            }

            @Override
            public void sync() throws IOException {
                try {
                    for (long ms = 0; ms < marker(path, ".slow", 0); ms += 50) {
                        Thread.sleep(50);
                    }
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
                super.sync();
            }
        };
    }
}
